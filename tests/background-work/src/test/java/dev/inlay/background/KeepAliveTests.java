package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Both shared applications have background work, and so a thread each that keeps the JVM running. */
class KeepAliveTests extends BackgroundContract {

    private static long keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("inlay-keep-alive") && !thread.isDaemon())
                .count();
    }

    @Test
    void background_work_keeps_an_application_without_a_web_server_alive_unless_it_opts_out(@TempDir Path home) {
        assertThat(keepAliveThreads()).isEqualTo(2);
        try (ConfigurableApplicationContext ignored = Office.start(home, "inlay.background.keep-alive=false")) {
            assertThat(keepAliveThreads()).isEqualTo(2);
        }
        try (ConfigurableApplicationContext ignored = Office.start(home, "tasks=false")) {
            assertThat(keepAliveThreads()).isEqualTo(3);
        }
        until(() -> keepAliveThreads() == 2);
    }
}
