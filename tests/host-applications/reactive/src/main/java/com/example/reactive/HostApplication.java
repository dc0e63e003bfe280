package com.example.reactive;

import java.util.List;
import java.util.Locale;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Leaves everything to the auto-configurations of its libraries. */
@SpringBootApplication
@RestController
public class HostApplication {

    private final ApplicationContext context;

    HostApplication(ApplicationContext context) {
        this.context = context;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(HostApplication.class, arguments);
    }

    @GetMapping("/packages")
    List<String> packages() {
        return AutoConfigurationPackages.get(context);
    }

    @GetMapping("/greeting")
    List<String> greeting() {
        return List.of(context.getMessage("greeting", null, Locale.ROOT));
    }
}
