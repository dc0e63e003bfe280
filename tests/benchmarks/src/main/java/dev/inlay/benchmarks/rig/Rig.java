package dev.inlay.benchmarks.rig;

import dev.inlay.benchmarks.table.Contender;
import dev.inlay.testkit.internal.daprd.ControlPlaneProgram;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** Starts the programs of a benchmark in a temporary folder. Closing it stops them and deletes the folder. Not thread-safe. */
public final class Rig implements AutoCloseable {

    private final Settings settings;
    private final Path build;
    private final Path folder;
    private final Deque<AutoCloseable> owned = new ArrayDeque<>();

    public Rig(Settings settings) throws IOException {
        this(settings, Contender.EMBEDDED);
    }

    /** A rig whose JVMs and control plane are of the build of a contender. */
    public Rig(Settings settings, Contender contender) throws IOException {
        this.settings = settings;
        this.build = settings.buildOf(contender);
        this.folder = Files.createTempDirectory("inlay-benchmark-");
    }

    /** The JIT compilers of a JVM. */
    public enum Compilers {
        C1,
        BOTH
    }

    public Settings settings() {
        return settings;
    }

    /** Closes something with this rig, before all that was added earlier. */
    public <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Creates an empty folder. */
    public Path newFolder(String name) throws IOException {
        return Files.createTempDirectory(folder, name);
    }

    /** Creates a folder with these manifests. */
    public Path manifests(String... manifests) throws IOException {
        Path resources = newFolder("manifests");
        Files.writeString(resources.resolve("manifests.yaml"), String.join("---\n", manifests));
        return resources;
    }

    /** Starts a class in a JVM of its own, with the collector that a JVM chooses in a small container. */
    public ChildProcess java(Class<?> main, String... arguments) throws IOException {
        return java(Compilers.BOTH, main, arguments);
    }

    /** The same with a choice of the JIT compilers. */
    public ChildProcess java(Compilers compilers, Class<?> main, String... arguments) throws IOException {
        return java(compilers, null, main, arguments);
    }

    /** The same with the jars of a folder before the usual class path. */
    public ChildProcess java(Compilers compilers, @Nullable Path libraries, Class<?> main, String... arguments)
            throws IOException {
        Path home = newFolder(main.getSimpleName());
        // What C2 allocates depends on what it has compiled so far.
        String tier = "-XX:TieredStopAtLevel=" + (compilers == Compilers.C1 || settings.countsAllocation() ? 1 : 4);
        List<String> options = List.of("-XX:+UseSerialGC", "-Xms256m", "-Xmx1g", tier, "-Duser.home=" + home);
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(options, main, arguments));
        int classPath = command.indexOf("-cp") + 1;
        if (!build.equals(settings.repository())) {
            command.set(classPath, new PredecessorClassPath(settings.repository(), build).of(command.get(classPath)));
        }
        if (libraries != null) {
            command.set(classPath, libraries.resolve("*") + File.pathSeparator + command.get(classPath));
        }
        return own(ChildProcess.start(
                command,
                Map.of("HOME", home.toString(), "BENCH_CONCURRENCY", Integer.toString(settings.concurrency())),
                home.resolve("output.log")));
    }

    /** Starts a sidecar with its default settings, which include metrics. */
    public Daprd sidecar(Path program, Daprd.Builder sidecar) throws IOException {
        return own(sidecar.program(program).metrics().flag("--log-level=warn").start(newFolder("sidecar")));
    }

    /** Starts Inlay's placement service, which serves daprd too, and returns its address. */
    public String placement() throws IOException {
        int port = FreePorts.find();
        own(ControlPlaneProgram.placement(
                controlPlane("placement"), port, newFolder("placement").resolve("output.log")));
        return "127.0.0.1:" + port;
    }

    /** Starts another program of Inlay's control plane on a port. */
    public ChildProcess controlPlane(String name, int port, String... flags) throws IOException {
        return own(ControlPlaneProgram.start(
                controlPlane(name), port, List.of(flags), newFolder(name).resolve("output.log")));
    }

    /** Returns a program of Inlay's control plane. */
    public Path controlPlane(String name) {
        return build.resolve("control-plane/target/bin").resolve(name);
    }

    @Override
    public void close() throws IOException {
        IOException failure = new IOException("a program of the benchmark did not stop");
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
        FileSystemUtils.deleteRecursively(folder);
    }
}
