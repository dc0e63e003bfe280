package dev.inlay.formats.bakery;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

/** Does what version 2 of the executor would do in another way. */
@Workflow("Till")
class Till extends Scenario {

    enum Kind {
        HANDLERS,
        LOCK,
        FAILED_SIGNAL,
        TWO_INTERRUPTIONS,
        RETURNED
    }

    Till(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(Kind kind) {
        switch (kind) {
            case HANDLERS -> awaitGo();
            case LOCK -> {
                Lock lock = flow.newLock();
                flow.all(Stream.of("slow a", "b", "c")
                        .map(what -> flow.async(() -> bookWith(lock, what)))
                        .toList());
            }
            case FAILED_SIGNAL -> {
                catchFailure();
                awaitGo();
            }
            case TWO_INTERRUPTIONS -> {
                catchFailure();
                catchFailure();
                awaitGo();
            }
            case RETURNED -> {
                flow.async(() -> desk.work("slow"));
                trace.add("returned");
            }
        }
        return trace();
    }

    private void bookWith(Lock lock, String what) {
        lock.lock();
        try {
            book(what);
        } finally {
            lock.unlock();
        }
    }

    private void catchFailure() {
        try {
            awaitGo();
        } catch (ActivityFailure failure) {
            trace.add("own failure");
        } catch (WorkflowFailure failure) {
            trace.add("caught " + failure.type().replaceAll(".*\\.", ""));
        }
    }

    @Signal
    public void book(String what) {
        work(what);
        work("booked " + what.replace("slow ", ""));
    }

    @Query
    public String steps() {
        return trace();
    }

    @Update
    public String pay(String what) {
        book(what);
        return "paid " + what;
    }
}
