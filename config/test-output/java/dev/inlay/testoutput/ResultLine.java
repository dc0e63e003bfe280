package dev.inlay.testoutput;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints one line of results for a JVM with tests, where Surefire would print two for each class, and adds the numbers to the
 * totals with which {@code mvnw} ends. It follows the launcher's session, because with several forks each class has a plan of its own.
 */
public final class ResultLine implements LauncherSessionListener, TestExecutionListener {

    /** Tests of the compatibility kits start launchers of their own, whose tests are meant to fail. */
    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    /** Bound to the stream of before the tests, whose output is captured. */
    private final Consumer<String> console = System.out::println;

    private TestPlan plan;
    private int passed;
    private int failed;
    private int skipped;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (INSTALLED.compareAndSet(false, true)) {
            session.getLauncher().registerTestExecutionListeners(this);
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped += test.isTest()
                ? 1
                : (int) plan.getDescendants(test).stream()
                        .filter(TestIdentifier::isTest)
                        .count();
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case FAILED -> failed++;
            case ABORTED -> skipped++;
        }
    }

    @Override
    public synchronized void launcherSessionClosed(LauncherSession session) {
        if (passed + failed + skipped == 0) {
            return;
        }
        console.accept(System.getProperty("test.module") + ": " + this);
        Totals.add(passed, failed, skipped, List.of());
    }

    @Override
    public synchronized String toString() {
        return passed + " passed, " + failed + " failed, " + skipped + " skipped";
    }
}
