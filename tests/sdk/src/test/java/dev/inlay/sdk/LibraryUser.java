package dev.inlay.sdk;

import dev.inlay.internal.network.ApiServers;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import io.dapr.client.DaprClient;
import io.dapr.client.DaprClientBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A program that uses each protocol of the starter once, with the libraries on its class path, and prints the results. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class LibraryUser {

    private static final CompletableFuture<String> JOB = new CompletableFuture<>();

    @RestController
    static class Controller {

        @PostMapping("/hello")
        Drink hello(@RequestBody Drink drink) {
            return drink;
        }

        @PostMapping("/job/brew")
        void brew(@RequestBody Drink drink) {
            JOB.complete(drink.name());
        }
    }

    record Drink(String name) {}

    public static void main(String[] arguments) throws Exception {
        try (ConfigurableApplicationContext caller = start("caller");
                ConfigurableApplicationContext callee = start("callee")) {
            if (ClassUtils.isPresent("io.dapr.client.DaprClient", null)) {
                Sdk.use(caller.getBean(ApiServers.class));
            }
            Drink tea = new Drink("tea");
            Drink answer = caller.getBean(InvokeClient.class)
                    .post("callee", "/hello", tea, Drink.class)
                    .block();
            System.out.println("call: " + answer.name());
            callee.getBean(JobClient.class).blocking().schedule("brew", JobOptions.after(Duration.ZERO), tea);
            System.out.println("job: " + JOB.get());
        }
        // The threads of some SDKs outlive their client.
        System.exit(0);
    }

    private static ConfigurableApplicationContext start(String appId) {
        return SpringApplication.run(
                LibraryUser.class,
                "--spring.application.name=" + appId,
                "--spring.main.banner-mode=off",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.main.web-application-type=reactive",
                "--inlay.isolated=false",
                "--inlay.components.statestore.type=state.in-memory",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=0",
                "--inlay.internal-grpc-port=0");
    }

    /** A class of its own, so that the program also runs without the SDK. */
    private static final class Sdk {

        static void use(ApiServers api) throws Exception {
            InetSocketAddress address = (InetSocketAddress) api.grpcAddresses().get(0);
            System.setProperty("dapr.grpc.port", String.valueOf(address.getPort()));
            try (DaprClient dapr = new DaprClientBuilder().build()) {
                dapr.saveState("statestore", "drink", "tea").block();
                System.out.println("state: "
                        + dapr.getState("statestore", "drink", String.class)
                                .block()
                                .getValue());
            }
        }
    }
}
