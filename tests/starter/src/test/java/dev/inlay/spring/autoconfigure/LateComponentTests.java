package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.ComponentStatus.State;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Components that are not ready within their init timeout, while the application still creates its beans. */
class LateComponentTests {

    @TempDir
    Path home;

    /** A bean that takes until both components have failed, and then creates the files of some. */
    record SlowBean(InlayRuntime runtime, Late late) implements SmartInitializingSingleton {

        @Override
        public void afterSingletonsInstantiated() {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> runtime.components().stream()
                            .filter(status -> status.name().startsWith("late"))
                            .allMatch(status -> status.state() == State.FAILED));
            try {
                for (String name : late.names()) {
                    Files.writeString(late.folder().resolve(name), "{}");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    record Late(Path folder, List<String> names) {}

    private ApplicationContextRunner application(String... createdLate) {
        ApplicationContextRunner application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class))
                .withPropertyValues(
                        "HOME=" + home,
                        "spring.application.name=shop",
                        "inlay.components.statestore.type=state.in-memory")
                .withBean(Late.class, () -> new Late(home, List.of(createdLate)))
                .withBean(SlowBean.class);
        for (String name : List.of("late1", "late2")) {
            application = application.withPropertyValues(
                    "inlay.components." + name + ".type=secretstores.local.file",
                    "inlay.components." + name + ".init-timeout=2s",
                    "inlay.components." + name + ".metadata.secretsFile=" + home.resolve(name));
        }
        return application;
    }

    @Test
    void componentsThatWorkBeforeTheBeansAreCreatedDoNotFailTheStart() {
        application("late1", "late2")
                .run(context -> assertThat(context.getBean(InlayRuntime.class).components())
                        .extracting(ComponentStatus::state)
                        .containsOnly(State.READY));
    }

    @Test
    void theStartFailsForTheComponentThatStillDoesNotWork() {
        application("late1")
                .run(context -> assertThat(context)
                        .getFailure()
                        .cause()
                        .isInstanceOf(ComponentInitException.class)
                        .hasMessageContaining("late2"));
    }
}
