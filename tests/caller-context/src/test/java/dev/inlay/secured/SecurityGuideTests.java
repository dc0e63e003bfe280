package dev.inlay.secured;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.secured.RefundApplication.Endpoints;
import dev.inlay.secured.RefundApplication.Payment;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;

/** The advice of the guide to Spring Security and context paths works. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SecurityGuideTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private ConfigurableApplicationContext application;

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void anApplicationWithSecurityAndAContextPathGetsEventsAndCalls(
            WebApplicationType type, @TempDir Path home, CapturedOutput log) throws Exception {
        try (ConfigurableApplicationContext started = new SpringApplicationBuilder(RefundApplication.class)
                .web(type)
                .run(
                        "--HOME=" + home,
                        "--server.port=0",
                        "--spring.main.banner-mode=off",
                        "--spring.application.name=shop",
                        "--server.servlet.context-path=/shop",
                        "--spring.webflux.base-path=/shop",
                        "--inlay.isolated=false",
                        "--management.endpoints.web.exposure.include=inlaydashboard",
                        "--management.endpoint.inlaydashboard.access=read-only",
                        "--inlay.components.pubsub.type=pubsub.in-memory")) {
            application = started;

            assertThat(publish("plain")).as("a method that is no endpoint").isEqualTo("plain 1");
            assertThat(publish("refunds")).as("a permitted endpoint").isEqualTo("refund 1");
            assertThat(publish("locked")).as("the dead letter of another").isEqualTo("plain 1");
            assertThat(log).containsPattern("/shop/locked responded with status 40[13] \\(cure: with Spring Security");

            assertThat(invoke("shop/events/greeting")).isEqualTo(200);
            assertThat(invoke("events/greeting")).as("without the context path").isEqualTo(404);
            assertThat(invoke("shop/balance")).as("without credentials").isEqualTo(401);

            assertThat(balanceFor("admin")).isEqualTo(200);
            assertThat(balanceFor("user")).isEqualTo(403);

            String dashboard = "/actuator/inlaydashboard?path=/v1.0/metadata";
            assertThat(statusOf(dashboard, "nobody")).isEqualTo(401);
            assertThat(statusOf(dashboard, "admin")).isEqualTo(200);
        }
    }

    private String publish(String topic) throws InterruptedException {
        application.getBean(PublishClient.class).blocking().publish("pubsub", topic, new Payment("1"));
        return application.getBean(Endpoints.class).calls.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private int invoke(String path) {
        InvokeResponse response = Objects.requireNonNull(application
                .getBean(InvokeClient.class)
                .exchange(new InvokeRequest("shop", "GET", path))
                .block(LIMIT));
        response.body().release();
        return response.status();
    }

    private int balanceFor(String user) throws Exception {
        return statusOf("/balance", user);
    }

    private int statusOf(String path, String user) throws Exception {
        String port = application.getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/shop" + path))
                .header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", StandardCharsets.UTF_8))
                .timeout(LIMIT)
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
