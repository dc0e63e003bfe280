package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.actuator.InlayManagementAutoConfiguration;
import dev.inlay.spring.internal.serving.HiddenPaths;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

class HiddenManagementPathsTests {

    private static final AppChannel APPLICATION =
            request -> Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(InlayManagementAutoConfiguration.class))
            .withBean(PathMappedEndpoints.class, () -> new PathMappedEndpoints("/actuator", List.of()));

    @Test
    void hidesManagementEndpointsBelowTheBasePath() {
        verifyPaths("/actuator/env", "/orders");
        verifyPaths(
                "/shop/api/actuator/env",
                "/shop/api/orders",
                "server.servlet.context-path=/shop",
                "spring.mvc.servlet.path=/api");
        verifyPaths("/shop/actuator/env", "/shop/orders", "spring.webflux.base-path=/shop");
    }

    @Test
    void hidesManagementEndpointsIfTheBasePathOfTheOtherApplicationTypeIsSet() {
        verifyPaths("/actuator/env", "/orders", "server.servlet.context-path=/shop");
        verifyPaths(
                "/shop/actuator/env", "/orders", "server.servlet.context-path=/shop", "spring.webflux.base-path=/flux");
    }

    private void verifyPaths(String hidden, String accessible, String... properties) {
        application.withPropertyValues(properties).run(context -> {
            AppChannel channel = context.getBean(HiddenPaths.class).hideFrom(APPLICATION);
            assertThat(status(channel, hidden)).as(hidden).isEqualTo(404);
            assertThat(status(channel, accessible)).as(accessible).isEqualTo(200);
        });
    }

    private static int status(AppChannel channel, String path) {
        return Objects.requireNonNull(
                        channel.invoke(new InvokeRequest("shop", "GET", path)).block(Duration.ofSeconds(10)))
                .status();
    }
}
