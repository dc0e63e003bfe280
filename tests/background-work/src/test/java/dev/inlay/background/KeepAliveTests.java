package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Both shared applications have tasks, and so a thread each that keeps the JVM running. */
class KeepAliveTests extends BackgroundContract {

    private static long keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("inlay-keep-alive") && !thread.isDaemon())
                .count();
    }

    @Test
    void only_the_latest_defaults_and_tasks_keep_an_application_without_a_web_server_alive(@TempDir Path home) {
        assertThat(keepAliveThreads()).isEqualTo(2);
        try (ConfigurableApplicationContext ignored = Office.start(home, "tasks=false")) {
            assertThat(keepAliveThreads()).isEqualTo(2);
        }
        try (ConfigurableApplicationContext ignored = Office.start(home, "tasks=false", "inlay.defaults=2")) {
            assertThat(keepAliveThreads()).isEqualTo(3);
        }
        until(() -> keepAliveThreads() == 2);
    }
}
