package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Instance;
import com.example.runs.Notes;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What a method does in each of its runs. The method gets the id of its script as its argument. */
record Script(String id, Body body, AtomicInteger runs) {
    private static final Map<String, Script> ALL = new ConcurrentHashMap<>();

    interface Body {
        /** @param run counts from 1 */
        void run(String id, int run) throws Exception;
    }

    interface Chore {
        void call(Chores chores, String id) throws Exception;
    }

    static Script of(Body body) {
        return named(UUID.randomUUID().toString(), body);
    }

    static Script named(String id, Body body) {
        Script script = new Script(id, body, new AtomicInteger());
        ALL.put(id, script);
        return script;
    }

    static void run(String id) throws Exception {
        Script script = ALL.get(id);
        script.body.run(id, script.runs.incrementAndGet());
    }

    /** Writes a row in each run. Its first run fails after the commit, which is repeated unless that commit has completed the job. */
    static Body failingAfterCommit(Notes notes) {
        return (id, run) -> {
            notes.add(id, run);
            if (run == 1) {
                failAfterCommit();
            }
        };
    }

    static void failAfterCommit() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                throw new IllegalStateException("the mail server is down");
            }
        });
    }

    static void awaitInterrupt() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    String enqueue(Instance app, Chore method) {
        return app.jobs().enqueue(Chores.class, chores -> method.call(chores, id));
    }

    /** Runs it as a task to its end, and returns the runs that have committed. */
    List<Integer> complete(Instance app, Chore method) {
        return awaitEnd(app, enqueue(app, method));
    }

    List<Integer> awaitEnd(Instance app, String job) {
        eventually(() -> {
            assertThat(runs).hasPositiveValue();
            assertThat(app.jobs().status(job)).isNull();
        });
        return app.notes().runsOf(id);
    }
}
