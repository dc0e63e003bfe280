package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what a process has used. Needs Linux.
 *
 * @param withChildren whether the CPU time includes that of its child processes, also of those that have ended
 */
public record MeasuredProcess(ProcessHandle process, boolean withChildren) {

    /** The unit of the times in {@code /proc/<pid>/stat}. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    /** A JIT compiler's line in {@code stat}. User and system time are the 12th and 13th field after the name. */
    private static final Pattern COMPILER = Pattern.compile("\\(C[12] Compiler[^)]*\\)(?: \\S+){11} (\\d+) (\\d+)");

    public MeasuredProcess(ProcessHandle process) {
        this(process, false);
    }

    public MeasuredProcess(ChildProcess process) {
        this(process.handle());
    }

    /** Returns the resident memory (RSS) in MiB, including shared pages. */
    public double residentMebibytes() {
        Path status = proc("status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(status + " does not contain VmRSS"));
        } catch (IOException e) {
            throw new UncheckedIOException("the memory of a process can be read only on Linux", e);
        }
    }

    /** Returns the number of threads. */
    public int threads() {
        try (Stream<Path> threads = Files.list(proc("task"))) {
            return (int) threads.count();
        } catch (IOException e) {
            throw new UncheckedIOException("the threads of a process can be read only on Linux", e);
        }
    }

    /** Returns the number of established TCP connections, without those that it has accepted on this port. */
    public int connectionsExceptFrom(int port) {
        String accepted = ":%04X".formatted(port);
        try (Stream<Path> descriptors = Files.list(proc("fd"))) {
            Set<String> files = descriptors.map(MeasuredProcess::targetOf).collect(Collectors.toSet());
            List<String> sockets = new ArrayList<>(Files.readAllLines(proc("net/tcp")));
            if (Files.exists(proc("net/tcp6"))) {
                sockets.addAll(Files.readAllLines(proc("net/tcp6")));
            }
            // The fields are a number, the local and the remote address, the state and, as the tenth, the inode.
            return (int) sockets.stream()
                    .map(line -> line.strip().split("\\s+", -1))
                    .filter(fields -> fields[3].equals("01") && !fields[1].endsWith(accepted))
                    .filter(fields -> files.contains("socket:[" + fields[9] + "]"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException("the sockets of a process can be read only on Linux", e);
        }
    }

    private static String targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Returns the user and system time so far. Its resolution is 10 ms. */
    public Duration cpuTime() {
        return withChildren ? ownCpuTime().plus(childrensCpuTime()) : ownCpuTime();
    }

    /** Reads again if a child has ended meanwhile, whose time would be missing or count twice. */
    private Duration childrensCpuTime() {
        while (true) {
            long ended = ticksOfEndedChildren();
            Duration running = process.children()
                    .flatMap(child -> child.info().totalCpuDuration().stream())
                    .reduce(Duration.ZERO, Duration::plus);
            if (ended == ticksOfEndedChildren()) {
                return running.plus(CLOCK_TICK.multipliedBy(ended));
            }
        }
    }

    /** Their user and system time are the 14th and 15th field after the name. */
    private long ticksOfEndedChildren() {
        try {
            String stat = Files.readString(proc("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Long.parseLong(fields[13]) + Long.parseLong(fields[14]);
        } catch (IOException e) {
            throw new UncheckedIOException("the children of a process can be read only on Linux", e);
        }
    }

    private Duration ownCpuTime() {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() ->
                        new IllegalStateException("the CPU time of process " + process.pid() + " cannot be read"));
    }

    /** Returns the CPU time of the JIT compilers so far; zero for a process that is no JVM. */
    public Duration compilationTime() {
        try (Stream<Path> threads = Files.list(proc("task"))) {
            return CLOCK_TICK.multipliedBy(
                    threads.mapToLong(MeasuredProcess::compilationTicks).sum());
        } catch (IOException e) {
            throw new UncheckedIOException("the threads of a process can be read only on Linux", e);
        }
    }

    private static long compilationTicks(Path thread) {
        try {
            Matcher times = COMPILER.matcher(Files.readString(thread.resolve("stat")));
            return times.find() ? Long.parseLong(times.group(1)) + Long.parseLong(times.group(2)) : 0;
        } catch (IOException threadHasEnded) {
            return 0;
        }
    }

    private Path proc(String name) {
        return Path.of("/proc", Long.toString(process.pid()), name);
    }
}
