package dev.inlay.spring.internal.test;

import dev.inlay.spring.test.TestEvents;
import dev.inlay.spring.test.TestTasks;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Forgets the events and tasks of earlier tests, which use the same application. */
public final class TestEventsReset implements TestExecutionListener {

    @Override
    public void beforeTestMethod(TestContext context) {
        if (context.hasApplicationContext()) {
            context.getApplicationContext().getBeanProvider(TestEvents.class).ifAvailable(TestEvents::clear);
            context.getApplicationContext().getBeanProvider(TestTasks.class).ifAvailable(TestTasks::beginTest);
        }
    }

    @Override
    public void afterTestMethod(TestContext context) {
        if (context.hasApplicationContext()
                && context.getApplicationContext() instanceof ConfigurableApplicationContext application
                && application.isActive()) {
            application.getBeanProvider(TestTasks.class).ifAvailable(TestTasks::endTest);
        }
    }
}
