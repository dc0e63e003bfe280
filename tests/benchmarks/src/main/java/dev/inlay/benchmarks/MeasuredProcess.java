package dev.inlay.benchmarks;

import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A process whose CPU time is measured.
 *
 * @param role the name in the report, such as {@code caller}, {@code application} or {@code redis}
 * @param withChildren whether the CPU time of its child processes counts, too; supported only on Linux
 */
record MeasuredProcess(String role, ProcessHandle process, boolean withChildren) {

    /** The unit of the times in {@code /proc/<pid>/stat}. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    MeasuredProcess(String role, ProcessHandle process) {
        this(role, process, false);
    }

    MeasuredProcess(String role, ChildProcess process) {
        this(role, process.handle());
    }

    /** Returns this process, which sends the calls. */
    static MeasuredProcess caller() {
        return new MeasuredProcess("caller", ProcessHandle.current());
    }

    /** Returns the resident memory (RSS) in MiB, including shared pages. Supported only on Linux. */
    double residentMebibytes() {
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(status + " does not contain VmRSS"));
        } catch (IOException e) {
            throw new UncheckedIOException("the memory of a process can be read only on Linux", e);
        }
    }

    /** Returns the user and system time so far. Its resolution is 10 ms on Linux. */
    Duration cpuTime() {
        return withChildren ? ownCpuTime().plus(cpuTimeOfChildren()) : ownCpuTime();
    }

    /** A child that ends moves its time from the first summand to the second. */
    private Duration cpuTimeOfChildren() {
        Duration running = process.children()
                .flatMap(child -> child.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
        return running.plus(cpuTimeOfEndedChildren());
    }

    private Duration cpuTimeOfEndedChildren() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            // After the name, which may contain spaces, come the fields from the third on; cutime and cstime are 16 and
            // 17.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return CLOCK_TICK.multipliedBy(Long.parseLong(fields[13]) + Long.parseLong(fields[14]));
        } catch (IOException e) {
            throw new UncheckedIOException("the CPU time of child processes can be read only on Linux", e);
        }
    }

    private Duration ownCpuTime() {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IllegalStateException(
                        "the CPU time of process " + process.pid() + " (" + role + ") cannot be read"));
    }
}
