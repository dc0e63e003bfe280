package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.internal.network.ApiServers;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.spring.apps.StoreApplication;
import dev.inlay.state.StateClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that is started by a test with its production configuration does not affect other applications. */
class IsolatedApplicationTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir
    private Path home;

    @Test
    void writesNoFilesOpensNoPortsAndCallsNoApplications() {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(StoreApplication.class)
                .web(WebApplicationType.REACTIVE)
                .run(
                        "--HOME=" + home,
                        "--server.port=0",
                        "--spring.main.banner-mode=off",
                        "--spring.application.name=orders",
                        "--inlay.api.enabled=true")) {
            application.getBean(StateClient.class).save("order", 42).block(LIMIT);

            assertThat(home).isEmptyDirectory();
            assertThat(application.getBean(InlayRuntime.class).internalAddress())
                    .isNull();
            assertThat(application.getBeanProvider(ApiServers.class).getIfAvailable())
                    .isNull();
            assertThatExceptionOfType(InlayException.class)
                    .isThrownBy(() -> application
                            .getBean(InvokeClient.class)
                            .get("production-orders", "/", String.class)
                            .block(LIMIT))
                    .withMessageContaining("inlay.isolated");
        }
    }
}
