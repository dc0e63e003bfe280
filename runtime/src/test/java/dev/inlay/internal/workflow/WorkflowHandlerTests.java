package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signal and update methods that wait, and the locks of a workflow. */
class WorkflowHandlerTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    @Workflow("Script")
    interface Aborting extends Script {

        @Signal(concurrent = true)
        void abort();
    }

    @Workflow("Script")
    static class Basket extends Scripted implements Aborting {

        final ReentrantLock ofJdk = new ReentrantLock();
        final Object monitor = new Object();
        final Lock lock;
        int total;
        boolean isAborted;

        Basket(WorkflowContext flow, BeanLab.Shop shop, BeanLab.ChangedShop changed) {
            super(flow, shop, changed);
            lock = flow.newLock();
        }

        @Override
        public void abort() {
            isAborted = true;
        }

        int price(String item) {
            return Integer.parseInt(shop.slow(item).block());
        }

        String totalOf(int count) {
            flow.await(() -> items.size() == count);
            return "" + total;
        }
    }

    private void deploy(Function<Basket, String> code) {
        beans.deployClasses(Basket.class);
        beans.deploy(run -> code.apply((Basket) run));
    }

    private void start(Function<Basket, String> code) {
        deploy(code);
        beans.start("w", "");
    }

    private void signalAll(String... items) {
        List.of(items).forEach(item -> beans.signal("w", item));
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "task", "race", "child"})
    void aHandlerThatWaitsForAStepEndsBeforeTheNextOneBegins(String kind) {
        start(run -> {
            if (!run.input.isEmpty()) {
                return "" + run.price(run.input);
            }
            run.onSignal = item -> run.total += switch (kind) {
                case "call" -> run.price(item);
                case "task" -> run.flow.async(() -> run.price(item)).join();
                case "race" ->
                    (Integer) run.flow
                            .any(List.of(run.flow.async(() -> run.price(item)), run.flow.timer(Duration.ofDays(1))))
                            .join();
                default -> Integer.parseInt(run.flow.child(Script.class).run(item));
            };
            return run.totalOf(3);
        });
        signalAll("100", "20", "3");
        lab.pass(Duration.ofSeconds(90));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("123");
    }

    @Test
    void anUpdateWaitsForASignalAndGetsItsReply() {
        start(run -> {
            run.onSignal = item -> run.total += run.price(item);
            run.onUpdate = item -> run.total += Integer.parseInt(item);
            return run.totalOf(2);
        });
        beans.signal("w", "100");
        lab.pass(Duration.ofSeconds(45));

        assertThat(beans.update("w", "1", "20")).isEqualTo(2);
        assertThat(beans.result("w")).isEqualTo("120");
    }

    @Test
    void aWaitingUpdateThatHasFailedWithItsRunDoesNotBeginAfterARetry() {
        beans.failing.add("first");
        start(run -> {
            run.onSignal = run.shop::echo;
            run.onUpdate = run.shop::echo;
            return run.next() + run.shop.echo("end");
        });
        beans.signal("w", "first");
        assertThatThrownBy(() -> beans.update("w", "1", "second")).hasMessageContaining("cancel");
        lab.end("w");
        beans.failing.clear();

        beans.send(beans.client().retry("w"));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("firstend");
        assertThat(beans.calls).doesNotContain("second");
        assertThat(beans.query(beans.client().query(Script.class, "w", Script::items)))
                .isEmpty();
    }

    @Test
    void aHandlerThatAwaitsAConditionGetsItsSignalAndGoesOnAfterThatOne() {
        start(run -> {
            run.onSignal = item -> {
                if (item.equals("tip")) {
                    run.flow.async(() -> run.shop.slow("audit").block());
                    run.flow.await(() -> run.isAborted);
                    run.total += 5;
                } else {
                    run.isAborted = true;
                    run.total += run.price(item);
                }
            };
            return run.totalOf(2);
        });
        signalAll("tip", "100");

        assertThat(beans.calls).containsExactly("audit", "100");
        assertThat(beans.result("w")).isEqualTo("105");
    }

    @Test
    void aConcurrentHandlerOvertakesTheWaitingOnes() {
        start(run -> {
            run.onSignal = item -> run.total += run.isAborted ? 0 : run.price(item);
            return run.totalOf(3);
        });
        signalAll("100", "20", "3");
        lab.result(beans.client().signal(Aborting.class, "w", Aborting::abort));

        assertThat(beans.result("w")).isEqualTo("100");
    }

    @Test
    void aStoredRunWhoseHandlersHaveOverlappedKeepsItsResult() {
        lab.store.load("overlapping-handlers.txt");
        deploy(run -> {
            run.onSignal = item -> run.total += run.price(item);
            return run.totalOf(3);
        });

        beans.signal("w", "3");

        assertThat(beans.result("w"))
                .as("the signal of 20 has overwritten that of 100")
                .isEqualTo("23");
    }

    @ParameterizedTest
    @CsvSource({"CANCELED, call", "CANCELED, task", "FAILED, call", "FAILED, task"})
    void theEndOfARunStopsTheWaitingSignalsBeforeTheirSteps(WorkflowStatus end, String kind) {
        start(run -> {
            run.onSignal = item -> run.total += kind.equals("call")
                    ? run.price(item)
                    : run.flow.async(() -> run.price(item)).join();
            try {
                run.flow.sleep(Duration.ofSeconds(30));
                throw new WorkflowFailure("closed");
            } finally {
                if (end == WorkflowStatus.CANCELED) {
                    run.shop.slow("refund").block();
                }
            }
        });
        signalAll("100", "20", "3");
        if (end == WorkflowStatus.CANCELED) {
            beans.cancel("w");
        }
        lab.pass(Duration.ofMinutes(5));

        assertThat(beans.info("w").status()).isEqualTo(end);
        assertThat(beans.calls).contains("100").doesNotContain("20", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approve", "other"})
    void aTimeoutDoesNotOvertakeASignalThatWaitsForAnotherHandler(String signal) {
        start(run -> {
            run.onSignal = item -> run.total += item.equals("100") ? run.price(item) : 0;
            return "" + run.flow.await(Duration.ofSeconds(12), () -> run.items.contains("approve"));
        });
        signalAll("100", signal);
        lab.pass(Duration.ofSeconds(30));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("" + signal.equals("approve"));
    }

    @Test
    void aLockExcludesTheRunMethodTasksAndHandlersInTheirOrder() {
        start(run -> {
            run.onSignal = item -> add(run, item);
            Task<?> task = run.flow.async(() -> add(run, "1000"));
            add(run, "100");
            task.join();
            return run.totalOf(2);
        });
        signalAll("20", "3");
        lab.pass(Duration.ofSeconds(90));
        lab.killAll();

        assertThat(beans.result("w")).isEqualTo("1123");
        assertThat(beans.calls).containsSubsequence("1000 ended", "100", "100 ended", "20", "20 ended", "3");
    }

    private static void add(Basket run, String item) {
        run.lock.lock();
        run.lock.lock();
        try {
            run.total += run.price(item);
        } finally {
            run.lock.unlock();
            run.lock.unlock();
        }
    }

    @Test
    void theWaitForALockEndsByItsTimeoutOrACancellation() {
        start(run -> {
            run.lock.lock();
            run.flow
                    .async(() -> {
                        try {
                            run.shop.echo(run.lock.tryLock() + " " + run.lock.tryLock(5, TimeUnit.SECONDS));
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        }
                        add(run, "1");
                    })
                    .join();
            return "";
        });
        lab.pass(MINUTE);
        beans.cancel("w");

        assertThat(beans.calls).containsExactly("false false");
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.CANCELED);
    }

    @Test
    void aTaskThatEndsWithALockStalls() {
        start(run -> {
            run.flow.async(run.lock::lock);
            return "";
        });

        beans.assertStalled("w", "holds a lock");
    }

    @ParameterizedTest
    @CsvSource({"this, synchronized method", "monitor, field monitor", "lock, field ofJdk", "task, field ofJdk"})
    void aWaitWithALockOfTheJdkStallsBeforeItsStep(String kind, String reason) {
        start(run -> {
            Supplier<String> locked = () -> {
                run.ofJdk.lock();
                try {
                    return run.shop.echo("pay");
                } finally {
                    run.ofJdk.unlock();
                }
            };
            if (kind.equals("lock") || kind.equals("task")) {
                return kind.equals("lock")
                        ? locked.get()
                        : run.flow.async(locked).join();
            }
            synchronized (kind.equals("this") ? run : run.monitor) {
                return run.shop.echo("pay");
            }
        });

        beans.assertStalled("w", reason, "WorkflowContext.newLock");
        assertThat(beans.calls).isEmpty();
    }

    @Test
    void aStoredRunThatHasSharedAMonitorWithASignalGoesOn() {
        lab.store.load("shared-monitor.txt");
        deploy(run -> {
            run.onSignal = item -> {
                synchronized (run) {
                    run.total++;
                }
            };
            synchronized (run) {
                run.next();
            }
            return run.next() + run.total;
        });
        beans.signal("w", "b");

        assertThat(beans.result("w")).isEqualTo("b2");
    }

    @Test
    void aHandlerKeepsOthersWaitingAfterACaughtCancellation() {
        start(run -> {
            run.onSignal = item ->
                    run.total += Integer.parseInt(run.shop.stubborn(item).join());
            try {
                return run.totalOf(2);
            } catch (WorkflowCancellation ignored) {
                return run.totalOf(2);
            }
        });
        beans.signal("w", "100");
        beans.cancel("w");
        beans.signal("w", "20");

        assertThat(beans.result("w")).isEqualTo("120");
    }

    @Test
    void noBranchSeesTheThreadLocalsOfItsParent() {
        ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "none");
        start(run -> {
            tenant.set("acme");
            try {
                run.onSignal = item -> run.items.add(tenant.get());
                return run.flow.async(() -> run.shop.echo(tenant.get())).join()
                        + run.flow
                                .async(() -> run.shop.echo(tenant.get()) + run.next())
                                .join();
            } finally {
                tenant.remove();
            }
        });
        beans.signal("w", "");

        assertThat(beans.result("w")).isEqualTo("nonenonenone");
    }
}
