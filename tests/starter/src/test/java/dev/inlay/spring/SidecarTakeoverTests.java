package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An application that {@code inlay run} has started beside a sidecar. */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway.Init")
class SidecarTakeoverTests {

    @TempDir
    Path home;

    private final Map<String, Object> variables = new HashMap<>();
    private ServerSocketChannel run;

    @ImportAutoConfiguration(InlayAutoConfiguration.class)
    static class Application {}

    @BeforeEach
    void listen() throws IOException {
        run = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(home.resolve("s")));
        variables.put("HOME", home.toString());
        variables.put("INLAY_RUN_SOCKET", home.resolve("s").toString());
    }

    @AfterEach
    void close() throws IOException {
        run.close();
    }

    @Test
    void itTakesTheIdOfTheRunAndNamesTheStateOfItsOwn(CapturedOutput output) throws IOException {
        Path file = Files.createFile(
                Files.createDirectories(home.resolve(".inlay/state")).resolve("shop.db"));
        respond("INLAY_APP_ID=orders");

        assertThat(appId()).isEqualTo("orders");
        assertThat(output).contains(file.toString(), "run with --app-id shop");
    }

    @Test
    void itNamesTheStateThatAComponentOfTheRunHides(CapturedOutput output) throws IOException {
        Path resources = Files.createDirectories(home.resolve("res"));
        respond("INLAY_APP_ID=shop\nINLAY_RESOURCES_PATHS=" + resources);
        appId();
        respond("INLAY_APP_ID=shop\nINLAY_RESOURCES_PATHS=" + resources);
        appId();
        assertThat(output).doesNotContain("kept, but not used");

        Files.writeString(
                resources.resolve("store.yaml"),
                "{apiVersion: dapr.io/v1alpha1, kind: Component, metadata: {name: statestore}, spec: {type: state.in-memory, version: v1}}");
        respond("INLAY_APP_ID=shop\nINLAY_RESOURCES_PATHS=" + resources);
        appId();

        assertThat(output).contains(home.resolve(".inlay/state/shop.db") + " is kept, but not used");
    }

    @Test
    void aVariableOfTheStartScriptHasPriority() {
        variables.put("INLAY_APP_ID", "of-script");
        respond("INLAY_APP_ID=orders");

        assertThat(appId()).isEqualTo("of-script");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--inlay.isolated=true", "--inlay.enabled=false"})
    void withoutARuntimeThatServesItLeavesTheSidecar(String property) {
        respond("INLAY_APP_ID=orders");

        try (ConfigurableApplicationContext context = start(property)) {
            assertThat(context.getEnvironment().getProperty("inlay.app-id")).isNull();
        }
    }

    @Test
    void everyValueThatStartsTheRuntimeTakesOver() {
        respond("INLAY_APP_ID=orders");

        // The conditions of the auto-configuration take every value but "false" for true.
        try (ConfigurableApplicationContext context = start("--inlay.enabled=0")) {
            assertThat(context.getBean(AppIdentity.class).appId()).isEqualTo("orders");
        }
    }

    @Test
    void itStartsWithAWarningIfTheRunCannotBeReached(CapturedOutput output) throws IOException {
        run.close();

        assertThat(appId()).isEqualTo("shop");
        assertThat(output).contains("cannot be reached", "--sidecar=false");
    }

    private void respond(String response) {
        new Thread(() -> {
                    try (SocketChannel starter = run.accept()) {
                        starter.write(
                                StandardCharsets.ISO_8859_1.encode("INLAY_RUN_REPLACES_SIDECAR=true\n" + response));
                    } catch (IOException e) {
                        // The test has ended without a connection.
                    }
                })
                .start();
    }

    private String appId() {
        try (ConfigurableApplicationContext context = start("--inlay.isolated=false")) {
            return context.getBean(AppIdentity.class).appId();
        }
    }

    private ConfigurableApplicationContext start(String argument) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        return new SpringApplicationBuilder(Application.class)
                .environment(environment)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=shop", "spring.main.banner-mode=off", "inlay.isolated=false")
                .run(argument);
    }
}
