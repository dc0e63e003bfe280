package dev.inlay.testoutput;

import java.lang.reflect.Array;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Installs BlockHound before the first test of a module that depends on it. BlockHound's own listener does that as soon as its
 * class is loaded: also in a JVM that has no test to run, and in Maven's, where Surefire divides the classes among several forks.
 */
public final class BlockHoundInstaller implements TestExecutionListener {

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        // By reflection, because the modules without BlockHound compile this file too.
        if (plan.containsTests() && getClass().getResource("/reactor/blockhound/BlockHound.class") != null) {
            try {
                Object none =
                        Array.newInstance(Class.forName("reactor.blockhound.integration.BlockHoundIntegration"), 0);
                Class.forName("reactor.blockhound.BlockHound")
                        .getMethod("install", none.getClass())
                        .invoke(null, none);
            } catch (ReflectiveOperationException e) {
                // JUnit would only log an exception of a listener, and run the tests unwatched.
                e.printStackTrace();
                System.exit(1);
            }
        }
    }
}
