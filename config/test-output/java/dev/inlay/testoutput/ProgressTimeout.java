package dev.inlay.testoutput;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints a thread dump and ends the JVM when no test has started or finished for 20 minutes, or for {@code -Dtest.timeoutSeconds}.
 *
 * <p>JUnit's timeout only interrupts, which ends neither a deadlock nor {@code join()}, and covers neither jqwik nor the start of a
 * Spring context. Surefire's timeout is for all tests of a JVM together, and leaves its thread dump in a file that CI does not show.
 */
public final class ProgressTimeout implements TestExecutionListener {

    /** Tests of the compatibility kits start launchers of their own. */
    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private final Duration timeout;
    private volatile Progress last = new Progress("the start of the tests", System.nanoTime());

    private record Progress(String event, long nanos) {}

    /** The summary names the test, and has the top of its stack. */
    record Report(String threadDump, List<String> summary) {}

    public ProgressTimeout() {
        this(Duration.ofSeconds(Long.getLong("test.timeoutSeconds", 20 * 60)));
    }

    ProgressTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (INSTALLED.compareAndSet(false, true)) {
            watch(ProgressTimeout::endJvm);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        last = new Progress("the start of " + test.getUniqueId(), System.nanoTime());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        last = new Progress("the end of " + test.getUniqueId(), System.nanoTime());
    }

    /** Starts the thread that passes on a report after the timeout. To be called on the thread of the tests. */
    void watch(Consumer<Report> onTimeout) {
        Thread tests = Thread.currentThread();
        Thread watcher = new Thread(() -> onTimeout.accept(report(awaitTimeout(), tests)), "test-progress-timeout");
        watcher.setDaemon(true);
        watcher.start();
    }

    private Progress awaitTimeout() {
        while (true) {
            Progress seen = last;
            long remaining = timeout.toNanos() - (System.nanoTime() - seen.nanos());
            if (remaining <= 0) {
                return seen;
            }
            sleep(Duration.ofNanos(remaining));
        }
    }

    private Report report(Progress seen, Thread tests) {
        String cause = "Timeout in " + System.getProperty("test.module") + ": no test has started or finished in the "
                + timeout.toSeconds() + " s since " + seen.event()
                + ". A thread dump is above; -Dtest.timeoutSeconds sets the limit.";
        Stream<String> frames = Stream.of(tests.getStackTrace()).limit(40).map(frame -> "  at " + frame);
        return new Report(
                diagnose("threadPrint", "-l") + diagnose("gcHeapInfo"),
                Stream.concat(cause.lines(), frames).toList());
    }

    /** Unlike {@code ThreadMXBean}, the JVM's own dump has whole stacks and shows who waits for the initialization of a class. */
    private static String diagnose(String command, String... options) {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            command,
                            options.length == 0 ? null : new Object[] {options},
                            options.length == 0 ? null : new String[] {String[].class.getName()});
        } catch (JMException e) {
            return command + " failed: " + e + "\n";
        }
    }

    private static void endJvm(Report report) {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(each -> each.contains("jdwp"))) {
            // A breakpoint is no fault.
            return;
        }
        // Not System.err, which is captured and whose lock a blocked thread may hold.
        PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
        console.println(report.threadDump());
        report.summary().forEach(console::println);
        try {
            // Maven's errors follow, and CI may show only the end of its log.
            Totals.add(0, 1, 0, report.summary());
        } catch (UncheckedIOException e) {
            e.printStackTrace(console);
        }
        // Shutdown hooks stop the servers of the tests, but may be blocked themselves.
        new Thread(() -> System.exit(1), "test-exit").start();
        sleep(Duration.ofSeconds(30));
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }

    private static void sleep(Duration time) {
        try {
            NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException ignored) {
            // No test may switch the timeout off.
        }
    }
}
