package dev.inlay.sdk;

import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;

/** A sidecar that runs workflows by itself, and keeps its gRPC port over a restart. */
final class WorkflowSidecar {

    private final TestRuntimes runtimes;
    private final Daprd.Builder builder;
    private final int grpcPort = FreePorts.find();
    private Daprd process;

    WorkflowSidecar(TestRuntimes runtimes, String appId, String... flags) throws IOException {
        this.runtimes = runtimes;
        this.builder = runtimes.sidecar(appId)
                .flag("--placement-host-address=local")
                .flag("--scheduler-host-address=local")
                .flag("--dapr-grpc-port=" + grpcPort);
        for (String flag : flags) {
            builder.flag(flag);
        }
        this.process = runtimes.start(builder);
    }

    int grpcPort() {
        return grpcPort;
    }

    void stopAndRestart() throws IOException {
        ProcessHandle stopped = process.process().handle();
        stopped.destroy();
        stopped.onExit().join();
        process = runtimes.start(builder);
    }

    /** With Dapr's reminders an activity begins before its step is stored, and a crash between the two can repeat it twice. */
    void killAndRestartDuring(String activity) throws IOException {
        var redis = runtimes.redis().commands();
        await().atMost(SampleWorkflows.LIMIT)
                .until(() -> redis.keys("*||history-*").stream()
                        .anyMatch(key -> String.valueOf(redis.hget(key, "data")).contains(activity)));

        ProcessHandle killed = process.process().handle();
        killed.destroyForcibly();
        killed.onExit().join();
        process = runtimes.start(builder);
    }

    String log() {
        return String.join("\n", process.log());
    }
}
