package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.cli.registry.LocalControlPlane;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import dev.inlay.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** With shell scripts instead of the real control plane. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
class ControlPlaneStarterTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String FOREVER = "exec tail -f /dev/null";

    @TempDir
    private Path home;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);

    private ControlPlaneStarter starter(String script) throws IOException {
        // A file cannot be written while an earlier starter is executing it.
        Path next = Files.writeString(home.resolve("next"), "#!/bin/sh\n" + script);
        assertThat(next.toFile().setExecutable(true)).isTrue();
        Path program = Files.move(next, home.resolve("control-plane"), StandardCopyOption.ATOMIC_MOVE);
        Terminal terminal = new Terminal(stream, stream, false, Clock.systemUTC());
        return new ControlPlaneStarter(program, folder(), new LocalPorts(), terminal);
    }

    private Path folder() {
        return home.resolve(".inlay");
    }

    private LocalControlPlane join(ControlPlaneStarter starter) {
        return starter.join(RunRegistry.in(home), RegisteredRun.ofThisProcess("", ""))
                .orElseThrow();
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @AfterEach
    void stopTheProcess() {
        LocalControlPlane.read(folder()).flatMap(LocalControlPlane::process).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Test
    void allRunsShareOneProcess() throws IOException {
        LocalControlPlane first = join(starter(FOREVER));
        LocalControlPlane second = join(starter(FOREVER));

        assertThat(second).isEqualTo(first);
        assertThat(RunRegistry.in(home).runs())
                .as("by which it sees that it is used")
                .hasSize(1);
    }

    @Test
    void itHasThePriorityOfTheRun() throws IOException {
        join(starter("nice; cat /proc/self/autogroup 2>/dev/null; echo end"));

        Path log = folder().resolve("control-plane.log");
        await().atMost(LIMIT).until(() -> Files.readString(log).contains("end"));
        String own =
                new String(new ProcessBuilder("nice").start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(log).content().startsWith(own).doesNotContainPattern("autogroup.* nice [^0]");
    }

    @Test
    void theNextRunReplacesAKilledProcessAtTheSameAddresses() throws IOException {
        LocalControlPlane first = join(starter(FOREVER));
        ProcessHandle process = first.process().orElseThrow();
        process.destroyForcibly();
        assertThat(process.onExit()).succeedsWithin(LIMIT);

        LocalControlPlane second = join(starter(FOREVER));

        assertThat(second.pid()).isNotEqualTo(first.pid());
        assertThat(second.ports()).isEqualTo(first.ports());
        assertThat(second.link()).isEqualTo(first.link());
    }

    @Test
    void theLinkToTheDashboardIsPrintedWhenItCanBeOpened() throws IOException {
        ControlPlaneStarter starter = starter(FOREVER);
        LocalControlPlane controlPlane = join(starter);
        starter.announce(controlPlane);
        assertThat(output()).isEmpty();

        try (ServerSocket dashboard =
                new ServerSocket(controlPlane.ports().dashboard(), 50, InetAddress.getLoopbackAddress())) {
            await().atMost(LIMIT).until(() -> output().contains("Dashboard: " + controlPlane.link()));
            assertThat(dashboard.isBound()).isTrue();
        }
    }

    @Test
    void anUnexpectedEndIsReportedWithTheLog() throws IOException {
        ControlPlaneStarter starter = starter("echo out of memory; exit 3");
        starter.announce(join(starter));

        Path log = folder().resolve("control-plane.log");
        await().atMost(LIMIT).until(() -> output().contains("The dashboard has ended. Its log: " + log));
        assertThat(log).hasContent("out of memory");
    }
}
