package dev.inlay.spring.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobStatus;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.spring.apps.ApplicationLauncher;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import reactor.core.publisher.Mono;

/** The runtime's own requests reach the routes that an application has, and never its handler for all exceptions. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class RouteLookupTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    static class Seen {
        final List<String> routes = new CopyOnWriteArrayList<>();
        final List<Exception> exceptions = new CopyOnWriteArrayList<>();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {

        @Bean
        static Seen seen() {
            return new Seen();
        }

        @RestControllerAdvice
        record Alarms(Seen seen) {
            @ExceptionHandler
            ResponseEntity<String> any(Exception exception) {
                seen.exceptions.add(exception);
                return ResponseEntity.internalServerError().body("sorry");
            }
        }

        @RestController
        record Jobs(Seen seen) {
            @PostMapping("/job/controller")
            void run() {
                seen.routes.add("controller");
            }

            @GetMapping("/job/page")
            void page() {}
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnWebApplication(type = Type.SERVLET)
        static class Mvc {

            @Bean
            RouterFunction<ServerResponse> function(Seen seen) {
                return RouterFunctions.route()
                        .POST("/job/function", request -> {
                            seen.routes.add("function");
                            return ServerResponse.ok().build();
                        })
                        .build();
            }

            @Bean
            ServletRegistrationBean<HttpServlet> servlet(Seen seen) {
                return new ServletRegistrationBean<>(
                        new HttpServlet() {
                            @Override
                            protected void doPost(HttpServletRequest request, HttpServletResponse response) {
                                seen.routes.add("servlet");
                            }
                        },
                        "/job/servlet/*");
            }

            @Bean
            @ConditionalOnProperty("filter")
            Filter filter(Seen seen) {
                return (request, response, chain) -> {
                    switch (((HttpServletRequest) request).getRequestURI()) {
                        case "/job/filter" -> seen.routes.add("filter");
                        case "/job/secured" -> ((HttpServletResponse) response).setStatus(401);
                        default -> chain.doFilter(request, response);
                    }
                };
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnWebApplication(type = Type.REACTIVE)
        static class WebFlux {

            @Bean
            org.springframework.web.reactive.function.server.RouterFunction<?> function(Seen seen) {
                return org.springframework.web.reactive.function.server.RouterFunctions.route()
                        .POST("/job/function", request -> {
                            seen.routes.add("function");
                            return org.springframework.web.reactive.function.server.ServerResponse.ok()
                                    .build();
                        })
                        .build();
            }

            @Bean
            @ConditionalOnProperty("filter")
            WebFilter filter(Seen seen) {
                return (exchange, chain) -> {
                    switch (exchange.getRequest().getPath().value()) {
                        case "/job/filter" -> seen.routes.add("filter");
                        case "/job/secured" -> exchange.getResponse().setStatusCode(HttpStatus.UNAUTHORIZED);
                        default -> {
                            return chain.filter(exchange);
                        }
                    }
                    return exchange.getResponse().setComplete();
                };
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SERVLET, false, controller function servlet",
        "SERVLET, true, controller function servlet filter",
        "REACTIVE, false, controller function",
        "REACTIVE, true, controller function filter"
    })
    void onlyRoutesThatExistGetRequests(
            WebApplicationType type, boolean hasFilter, String served, @TempDir Path home, CapturedOutput log)
            throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("files/dapr")).resolve("subscribe"), "[]");
        String files = "--spring.web.resources.static-locations="
                + home.resolve("files").toUri();
        try (ApplicationLauncher launcher = new ApplicationLauncher(home)) {
            ConfigurableApplicationContext shop =
                    launcher.start(Shop.class, "shop", type, "--filter=" + hasFilter, files);
            Seen seen = shop.getBean(Seen.class);
            AppChannel channel = shop.getBean(AppChannel.class);
            BlockingJobClient jobs = shop.getBean(JobClient.class).blocking();
            List<String> routes = List.of(served.split(" "));

            jobs.schedule("missing", JobOptions.after(Duration.ZERO));
            routes.forEach(route -> jobs.schedule(route, JobOptions.after(Duration.ZERO)));
            await().atMost(LIMIT)
                    .until(() -> seen.routes.containsAll(routes)
                            && log.toString().contains("Job 'missing' waits for an instance"));

            assertThat(jobs.status("missing")).returns(0, JobStatus::failedAttempts);
            assertThat(List.of("job/missing", "job/page", "job/secured"))
                    .allSatisfy(path -> assertThat(statusOf(channel.invokeRoute(post(path))))
                            .isNull());
            assertThat(statusOf(channel.invokeRoute(new InvokeRequest("shop", "GET", "dapr/subscribe"))))
                    .isEqualTo(200);
            assertThat(seen.exceptions).isEmpty();
            assertThat(log).doesNotContain(" ERROR ");
            if (!hasFilter) {
                assertThat(requests(shop, "404")).isZero();
            }

            assertThat(statusOf(channel.invoke(post("job/missing")))).isEqualTo(500);
            assertThat(seen.exceptions).hasSize(1);
        }
    }

    private static int requests(ConfigurableApplicationContext shop, String status) {
        return shop.getBean(MeterRegistry.class)
                .find("http.server.requests")
                .tag("status", status)
                .timers()
                .size();
    }

    private static InvokeRequest post(String path) {
        return new InvokeRequest("shop", "POST", path);
    }

    private static @Nullable Integer statusOf(Mono<InvokeResponse> call) {
        return call.doOnNext(response -> response.body().release())
                .map(InvokeResponse::status)
                .block(LIMIT);
    }
}
