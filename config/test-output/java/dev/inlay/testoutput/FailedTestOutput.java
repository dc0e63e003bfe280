package dev.inlay.testoutput;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Holds back what tests print, and shows it for those that fail. Surefire can only show all output or none.
 * {@code -Dtest.logs} shows all output.
 *
 * <p>Each module with tests compiles this file: as a module of its own, it would have to be installed before {@code -pl} works.
 */
public final class FailedTestOutput implements TestExecutionListener {

    /** Of longer output, at least the last half of this is kept. */
    static final int LIMIT_BYTES = 256 * 1024;

    /** Tests of the compatibility kits start launchers of their own, whose tests are meant to fail. */
    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private PrintStream console;

    /** The output of the running test, after that of the classes around it. */
    private final Deque<Tail> running = new ArrayDeque<>();

    public FailedTestOutput() {
        this(System.out);
    }

    FailedTestOutput(PrintStream console) {
        this.console = console;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (INSTALLED.compareAndSet(false, true)) {
            console = System.out;
            if (!Boolean.getBoolean("test.logs")) {
                PrintStream capture = capture();
                System.setOut(capture);
                System.setErr(capture);
            }
        }
    }

    /** Returns the stream whose bytes belong to the running test. */
    PrintStream capture() {
        OutputStream bytes = new OutputStream() {
            @Override
            public void write(int value) {
                append(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] values, int offset, int length) {
                append(values, offset, length);
            }
        };
        // A subclass, because PrintStream itself has a lock in some JDKs, which BlockHound reports.
        return new PrintStream(bytes, true, UTF_8) {};
    }

    private synchronized void append(byte[] values, int offset, int length) {
        if (!running.isEmpty()) {
            running.getLast().append(values, offset, length);
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        running.addLast(new Tail());
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            StringBuilder output = new StringBuilder();
            running.forEach(part -> output.append(part.take()));
            if (!output.isEmpty()) {
                console.println("Output of the failed " + test.getUniqueId() + ":\n" + output);
            }
        }
        running.removeLast();
    }

    private static final class Tail {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isCut;

        void append(byte[] values, int offset, int length) {
            bytes.write(values, offset, length);
            if (bytes.size() > LIMIT_BYTES) {
                byte[] all = bytes.toByteArray();
                bytes.reset();
                bytes.write(all, all.length - LIMIT_BYTES / 2, LIMIT_BYTES / 2);
                isCut = true;
            }
        }

        String take() {
            String text = (isCut ? "(cut; -Dtest.logs shows everything)\n" : "") + bytes.toString(UTF_8);
            bytes.reset();
            isCut = false;
            return text;
        }
    }
}
