package dev.inlay.benchmarks.servlet;

import dev.inlay.benchmarks.invoke.Orders;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** {@link Orders} on Spring MVC and Tomcat. */
@RestController
@EnableAutoConfiguration
public class OrderController {

    /** Runs until the process is stopped. The arguments are properties. */
    public static void main(String[] properties) {
        SpringApplication.run(OrderController.class, properties);
    }

    @PostMapping(path = Orders.PATH, produces = "application/json")
    String place(@RequestBody byte[] order) {
        return Orders.RESPONSE;
    }
}
