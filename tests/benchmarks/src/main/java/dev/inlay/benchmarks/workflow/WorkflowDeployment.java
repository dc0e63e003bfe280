package dev.inlay.benchmarks.workflow;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Entrant;
import dev.inlay.benchmarks.load.Load;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.ControlPlaneProgram;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A sidecar with the placement service and the scheduler of its own project, and an application with the SDK's worker. Both schedulers
 * keep their reminders in a folder, and wait for the disk.
 */
public final class WorkflowDeployment implements Entrant {

    /** What the rows of Inlay's sidecar without Dapr's reminders end with. */
    public static final String FAST_MODE = "fast mode";

    /** The only work of the application. */
    private static final String WORK = "sequence";

    static final int ACTIVITIES = 5;

    /** A workflow mostly waits for round trips and for the scheduler's disk, so the usual callers leave the cores partly idle. */
    private static final int TIMES_THE_CALLERS = 4;

    private static final AtomicInteger APPLICATIONS = new AtomicInteger();

    private final Rig rig;
    private final Daprd sidecar;
    private final List<ChildProcess> runtime;
    private final Driver application;

    private WorkflowDeployment(Rig rig, Path program, String store, Daprd.Builder builder) throws IOException {
        this.rig = rig;
        int placementPort = FreePorts.find();
        ChildProcess placement = rig.own(ControlPlaneProgram.placement(
                controlPlane(rig, program, "placement"),
                placementPort,
                rig.newFolder("placement").resolve("output.log")));
        int schedulerPort = FreePorts.find();
        ChildProcess scheduler = startScheduler(rig, controlPlane(rig, program, "scheduler"), schedulerPort);
        this.sidecar = rig.sidecar(
                program,
                builder.resource(store)
                        .flag("--placement-host-address=127.0.0.1:" + placementPort)
                        .flag("--scheduler-host-address=127.0.0.1:" + schedulerPort));
        this.runtime = List.of(sidecar.process(), scheduler, placement);
        // At a few dozen workflows a second C2 would compile for minutes, and be further beside a faster sidecar.
        this.application = new Driver(
                rig,
                Rig.Compilers.C1,
                Application.class,
                runtime,
                Integer.toString(sidecar.grpcPort()),
                Integer.toString(TIMES_THE_CALLERS));
    }

    /** Starts daprd or Inlay's sidecar with its defaults. */
    public static WorkflowDeployment start(Rig rig, Path program, String store) throws IOException {
        return new WorkflowDeployment(rig, program, store, newApplication());
    }

    /** Starts Inlay's sidecar without Dapr's reminders. */
    public static WorkflowDeployment startFast(Rig rig, Path program, String store) throws IOException {
        return new WorkflowDeployment(rig, program, store, newApplication().flag("--workflows-dapr-reminders=false"));
    }

    /** The contenders share a store. */
    private static Daprd.Builder newApplication() {
        return Daprd.withAppId("flows-" + APPLICATIONS.incrementAndGet());
    }

    private static boolean isDaprd(Rig rig, Path program) {
        return program.equals(rig.settings().daprd());
    }

    private static Path controlPlane(Rig rig, Path sidecar, String name) {
        Path program = isDaprd(rig, sidecar) ? sidecar.resolveSibling(name) : rig.controlPlane(name);
        if (!Files.isExecutable(program)) {
            throw new IllegalStateException("the workflows of " + sidecar + " need the program " + program);
        }
        return program;
    }

    private static ChildProcess startScheduler(Rig rig, Path program, int port) throws IOException {
        Path folder = rig.newFolder("scheduler");
        List<String> flags = List.of(
                "--id=benchmark",
                "--log-level=warn",
                "--override-broadcast-host-port=127.0.0.1:" + port,
                "--etcd-data-dir=" + folder.resolve("data"),
                "--etcd-client-port=" + FreePorts.find(),
                "--etcd-initial-cluster=benchmark=http://127.0.0.1:" + FreePorts.find());
        return rig.own(ControlPlaneProgram.start(program, port, flags, folder.resolve("output.log")));
    }

    /** Waits until a workflow has succeeded, and returns the load of workflows with five activities in sequence. */
    public Load sequences() {
        return Objects.requireNonNull(application.load(WORK));
    }

    @Override
    public Load load(String work) {
        return sequences();
    }

    @Override
    public List<MeasuredProcess> processes() {
        return application.processes();
    }

    /** Includes the control plane, because the scheduler does a part of each workflow. */
    @Override
    public List<MeasuredProcess> sidecars() {
        return runtime.stream().map(MeasuredProcess::new).toList();
    }

    /** Returns a client in this JVM. */
    public WorkflowCaller newCaller() {
        return rig.own(new WorkflowCaller(sidecar.grpcPort()));
    }

    /** The driver with worker and client. The arguments are the sidecar's gRPC port and the multiple of the usual callers. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) {
            int port = Integer.parseInt(arguments[0]);
            SampleWorkflows.startWorker(WorkflowCaller.sidecarAt(port));
            WorkflowCaller caller = new WorkflowCaller(port);
            Driver.serve(arguments, Map.of(WORK, () -> caller.sequence(ACTIVITIES)), Integer.parseInt(arguments[1]));
        }
    }
}
