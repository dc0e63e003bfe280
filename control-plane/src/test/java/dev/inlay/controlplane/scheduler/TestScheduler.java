package dev.inlay.controlplane.scheduler;

import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.time.TimeSource;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Properties;
import java.util.function.IntConsumer;
import reactor.netty.resources.LoopResources;

/** Starts a scheduler in this process. */
final class TestScheduler {

    private TestScheduler() {}

    /** Returns when it answers calls. */
    static SchedulerServer start(int port, String databaseUrl, LoopResources loops, TimeSource time) {
        return start("only", port, databaseUrl, new ProcessReadiness(time), code -> {}, loops, time);
    }

    /** The same for a replica whose readiness and exit code matter. */
    static SchedulerServer start(
            String id,
            int port,
            String databaseUrl,
            ProcessReadiness readiness,
            IntConsumer exit,
            LoopResources loops,
            TimeSource time) {
        InetSocketAddress listen = new InetSocketAddress("127.0.0.1", port);
        SchedulerServer scheduler = new SchedulerServer(
                new SchedulerOptions(id, listen, "127.0.0.1:" + port, false, false, databaseUrl, new Properties()),
                null,
                null,
                readiness,
                new ProcessExit(LogOutput.to(OutputStream.nullOutputStream(), time), exit::accept),
                new SchedulerMetrics(new ProgramMetrics()),
                loops,
                time);
        scheduler.start();
        try (TestApp app = new TestApp("any", port)) {
            await().pollInterval(Duration.ofMillis(5)).ignoreExceptions().until(() -> app.names() != null);
        }
        return scheduler;
    }
}
