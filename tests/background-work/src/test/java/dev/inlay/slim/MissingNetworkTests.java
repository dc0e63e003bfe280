package dev.inlay.slim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.invoke.BlockingInvokeClient;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** This module has the slim starter alone. */
class MissingNetworkTests {

    @TempDir
    Path folder;

    record Caller(BlockingInvokeClient client) {}

    private ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class))
                .withPropertyValues(
                        "inlay.app-id=shop", "inlay.isolated=false", "inlay.state.path=" + folder.resolve("state.db"));
    }

    @ParameterizedTest
    @CsvSource({
        "inlay.api.enabled=true, inlay-network",
        "inlay.cluster.calls=network, inlay-network",
        "inlay.cluster.store=redis, inlay-network",
        "inlay.internal-grpc-port=50002, inlay-network",
        "inlay.invoke.serve=true, inlay-network",
        "inlay.name-resolution.type=mdns, inlay-network",
        "inlay.actors.placement-address=127.0.0.1:50005, inlay-network",
        "inlay.actors.scheduler-address=127.0.0.1:50006, inlay-network",
        "inlay.kubernetes.enabled=true, inlay-component-kubernetes"
    })
    void aPropertyThatNeedsAModuleFailsTheStartAndNamesIt(String property, String module) {
        application()
                .withPropertyValues(property)
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageContaining("dev.inlay:" + module));
    }

    @Test
    void soDoesABeanThatInvokesOtherApplications() {
        application()
                .withPropertyValues("inlay.isolated=true")
                .withBean(Caller.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("Service invocation", "dev.inlay:inlay-network"));
    }
}
