package dev.inlay.formats.bakery;

import dev.inlay.workflow.AllowNondeterminism;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Has taken steps that a run without {@code inlay.defaults} could take, and that a new run cannot. */
@Workflow("Recipe")
class Recipe extends Scenario {

    enum Kind {
        LOSSY_VALUE,
        LOCK_OF_THE_JDK
    }

    private final Lock lock = new ReentrantLock();

    /** The stored runs have begun with the lock of the JDK. */
    @AllowNondeterminism
    Recipe(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(Kind kind) {
        switch (kind) {
            case LOSSY_VALUE -> trace.add(flow.child(Portion.class).run(Map.of("grams", 500L)));
            case LOCK_OF_THE_JDK -> {
                lock.lock();
                try {
                    work("locked");
                } finally {
                    lock.unlock();
                }
            }
        }
        awaitGo();
        work("last");
        return trace();
    }

    @Workflow("Portion")
    static class Portion {

        @Run
        public String run(Map<String, Object> amounts) {
            return amounts.toString();
        }
    }
}
