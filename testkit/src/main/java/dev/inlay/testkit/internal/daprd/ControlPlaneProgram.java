package dev.inlay.testkit.internal.daprd;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts services of a control plane, Dapr's or another one with the same flags, on the loopback interface. */
public final class ControlPlaneProgram {

    private ControlPlaneProgram() {}

    /** Starts a placement service, and waits until it is ready. */
    public static ChildProcess placement(Path program, int port, Path output) {
        return start(
                program, port, List.of("--id=test", "--initial-cluster=test=127.0.0.1:" + FreePorts.find()), output);
    }

    /**
     * Starts a service, and waits until it is ready.
     *
     * @param output as for {@link ChildProcess#start}
     */
    public static ChildProcess start(Path program, int port, List<String> flags, Path output) {
        int health = FreePorts.find();
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--listen-address=127.0.0.1",
                "--port=" + port,
                "--healthz-port=" + health,
                "--healthz-listen-address=127.0.0.1",
                "--enable-metrics=false"));
        command.addAll(flags);
        ChildProcess process = ChildProcess.start(command, Map.of(), output);
        process.awaitHealthy(health);
        return process;
    }
}
