package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** What the code of a workflow class can rely on, in both modes of the engine. */
class WorkflowClassTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Nested
    class Fast extends Scenarios {
        Fast() {
            super(false);
        }

        @Test
        @Tag("slow")
        void tenThousandStepsNeedNoReplayAndOneWriteEach() {
            beans.deploy(run -> ""
                    + IntStream.range(0, 10_000)
                            .filter(step -> !run.shop.echo("x").isEmpty())
                            .count());
            beans.start("w", "");

            assertThat(beans.result("w")).isEqualTo("10000");
            assertThat(beans.replays).hasValue(1);
            assertThat(lab.store.writes).isEqualTo(10_001);
        }

        @Test
        @Tag("slow")
        void tenThousandParallelActivitiesNeedNoReplayAndRunOnce() {
            beans.deploy(run -> ""
                    + run.flow
                            .all(IntStream.range(0, 10_000)
                                    .mapToObj(number -> run.flow.async(() -> run.shop.echo("x")))
                                    .toList())
                            .size());

            beans.start("w", "");

            assertThat(beans.result("w")).isEqualTo("10000");
            assertThat(beans.calls).hasSize(10_000);
            assertThat(beans.threads.getLargestPoolSize())
                    .as("each function gives its thread back; 500 would be in use if they waited")
                    .isLessThan(500);
            assertThat(beans.replays).hasValue(1);
        }

        @Test
        void waitingWorkflowsGiveTheirThreadsAndMemoryBackWithinAMinute() {
            beans.deploy(run -> switch (run.input) {
                case "1" -> "" + run.flow.await(Duration.ofDays(3), () -> false);
                case "2" -> run.flow.child(Script.class).run("0");
                default -> run.next();
            });
            IntStream.range(0, 75).forEach(number -> beans.start("w" + number, "" + number % 3));

            await().until(() -> beans.threads.getActiveCount() <= 2 * 32);
            lab.pass(Duration.ofMinutes(1));
            await().until(() -> beans.threads.getActiveCount() == 0);
            assertThat(lab.instances)
                    .flatMap(instance -> instance.client(RawActorClient.class)
                            .status()
                            .activeActors()
                            .values())
                    .containsOnly(0);
        }
    }

    @Nested
    class WithDaprReminders extends Scenarios {
        WithDaprReminders() {
            super(true);
        }
    }

    abstract static class Scenarios {

        final BeanLab beans;
        final Lab lab;
        private final LogLines log = new LogLines("dev.inlay.internal.workflow");

        Scenarios(boolean writesDaprReminders) {
            beans = new BeanLab(1, 2, writesDaprReminders);
            lab = beans.lab;
        }

        @AfterEach
        void close() {
            beans.close();
            log.close();
        }

        private void cancel(String id) {
            lab.result(beans.client().cancel(id));
        }

        @Test
        void anEvictionEntersNoCatchAndItsFinallyTakesNoStep() {
            beans.deploy(run -> {
                try {
                    return run.shop.echo("charge") + run.next();
                } catch (Exception e) {
                    return run.shop.echo("refund");
                } finally {
                    run.shop.echo("close");
                }
            });
            beans.start("w", "");
            lab.pass(Duration.ofMinutes(5));
            await().until(() -> beans.threads.getActiveCount() == 0);
            assertThat(beans.calls).containsExactly("charge");

            beans.signal("w", "d");

            assertThat(beans.result("w")).isEqualTo("charged");
            assertThat(beans.calls).containsExactly("charge", "close");
        }

        @Test
        void codeThatSwallowsItsEvictionHasNoEffect() {
            beans.deploy(run -> {
                try {
                    return run.next();
                } catch (Throwable e) {
                    return "swallowed";
                }
            });
            beans.start("w", "");
            lab.pass(Duration.ofMinutes(5));
            beans.signal("w", "signal");

            assertThat(beans.result("w")).isEqualTo("signal");
        }

        @Test
        void timeIdsAndRecordedValuesAreTheSameInAReplay() {
            AtomicInteger setting = new AtomicInteger();
            beans.deploy(run -> {
                String seen = run.flow.now() + " " + run.flow.uuid() + " " + run.flow.uuid() + " "
                        + run.flow.once(Integer.class, setting::incrementAndGet);
                return "" + (run.shop.echo(seen) + run.next()).equals(seen);
            });
            beans.start("w", "");
            lab.pass(MINUTE);
            lab.killAll();
            beans.signal("w", "");

            assertThat(beans.result("w")).isEqualTo("true");
            assertThat(setting).hasValue(1);
            assertThat(beans.calls.get(0).split(" ", -1)).doesNotHaveDuplicates();
        }

        @Test
        void aSignalOrItsTimeoutWinsAlsoInTheReplayAndLeavesNoTimer() {
            beans.deploy(run -> {
                boolean isSignalled = run.flow.await(Duration.ofSeconds(5), () -> !run.items.isEmpty());
                String first = run.shop.echo("" + isSignalled);
                run.flow.await(() -> run.items.size() == 2);
                return first + isSignalled;
            });
            Set<String> results = new HashSet<>();
            for (int millis = 4_780; millis < 4_830; millis += 5) {
                String id = "w" + millis;
                beans.start(id, "");
                lab.pass(Duration.ofMillis(millis));
                beans.signal(id, "first");
                lab.killAll();
                beans.signal(id, "second");
                results.add(beans.result(id));
            }
            assertThat(results).containsExactlyInAnyOrder("truetrue", "falsefalse");

            beans.deploy(
                    run -> run.flow.await(Duration.ofDays(1), () -> !run.items.isEmpty()) + run.next() + run.next());
            beans.start("w", "");
            beans.signal("w", "early");
            lab.pass(MINUTE);
            assertThat(lab.scheduler.names()).isEmpty();
        }

        @Test
        void aBurstOfSignalsKeepsItsOrderAcrossRuns() {
            beans.deploy(run -> {
                String all = run.input + run.next() + ",";
                return all.contains("49,") ? all : run.flow.continueAsNew(all);
            });
            beans.start("w", "");
            WorkflowClient local = beans.clientOfHost("w");

            lab.result(Flux.range(0, 50)
                    .flatMap(number -> local.signal(Script.class, "w", script -> script.add("" + number)))
                    .then());

            assertThat(beans.result("w"))
                    .isEqualTo(IntStream.range(0, 50)
                            .mapToObj(number -> number + ",")
                            .collect(Collectors.joining()));
        }

        @Test
        void anUpdateThatThrowsChangesNothing() {
            beans.deploy(run -> {
                run.flow.await(() -> run.items.size() == 2);
                return run.items.toString();
            });
            beans.start("w", "");

            assertThatThrownBy(() -> beans.update("w", "1", ""))
                    .hasRootCauseInstanceOf(WorkflowFailure.class)
                    .hasRootCauseMessage("an item is empty");
            assertThat(beans.update("w", "2", "tea")).isOne();
            lab.killAll();
            beans.signal("w", "milk");
            assertThat(beans.result("w")).isEqualTo("[tea, milk]");
        }

        @Test
        void aRepeatedUpdateGetsTheFirstReplyAlsoInTheNextRunAndAfterTheEnd() {
            beans.deploy(run -> {
                run.flow.await(() -> run.items.size() == 2);
                return run.input.isEmpty() ? run.flow.continueAsNew("last") : run.items.toString();
            });
            beans.start("w", "");

            assertThat(Stream.of("a", "a", "b", "b", "a", "c", "d", "d", "b").map(id -> beans.update("w", id, id)))
                    .containsExactly(1, 1, 2, 2, 1, 1, 2, 2, 2);
            assertThat(beans.result("w")).isEqualTo("[c, d]");
            assertThatThrownBy(() -> beans.update("w", "e", "e")).hasMessageEndingWith("the workflow 'w' has ended");
        }

        @Test
        void anEventThatFitsNoMethodIsIgnoredUnlessAClassHasSentIt() {
            beans.deploy(Scripted::next);
            beans.start("w", "");
            lab.raise("w", "typo", "1");
            lab.raise("w", "add", "{");
            lab.raise("w", "add", "");
            lab.pass(MINUTE);
            lab.raise("w", "ADD", "\"raw\"");
            assertThat(beans.result("w")).isEqualTo("raw");

            beans.start("x", "");
            lab.result(beans.client().signal(Newer.class, "x", Newer::hurry));
            beans.assertStalled("x", "the event 'hurry' has no method");
        }

        @Test
        void aFailureRunsTheCompensationsBackwardsAfterTheStepsThatAreUnderWay() {
            beans.deploy(run -> {
                run.flow.onFailure(() -> run.shop.echo("release"));
                Task<CompletableFuture<String>> reserved = run.flow.async(() -> run.shop.stubborn("reserve"));
                run.flow.onFailure(() -> run.shop.echo("refund"));
                return run.shop.echo("charge") + reserved.join();
            });
            beans.failing.add("charge");
            beans.start("w", "");

            assertThatThrownBy(() -> beans.result("w"))
                    .hasRootCauseMessage("the activity 'Shop.echo' has failed: charge is broken");
            assertThat(beans.calls).hasSize(7).endsWith("charge", "reserve ended", "refund", "release");
            assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
        }

        @Test
        void aCompensationThatFailsIsRetriedThenStallsAndIsNeverSkipped() {
            beans.deploy(run -> {
                run.flow.onFailure(() -> run.shop.echo("release"));
                run.flow.onFailure(() -> run.shop.echo("refund"));
                throw new WorkflowFailure("sold out");
            });
            beans.failing.add("refund");
            beans.start("w", "");
            lab.pass(Duration.ofMinutes(20));

            beans.assertStalled("w", "the compensation 'Shop.echo' has failed", "refund is broken");
            assertThat(beans.calls).hasSizeGreaterThan(4).containsOnly("refund");

            beans.failing.clear();
            lab.killAll();
            assertThatThrownBy(() -> beans.result("w")).hasRootCauseMessage("sold out");
            assertThat(beans.calls).endsWith("refund", "release");
        }

        @Test
        void aCancellationWaitsForTheActivityAndCompensates() {
            beans.deploy(run -> {
                run.flow.onFailure(() -> run.shop.echo("release"));
                return run.shop.stubborn("reserve").join() + run.shop.echo("charge");
            });
            beans.start("w", "");

            cancel("w");

            assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
            assertThat(beans.calls).containsExactly("reserve", "reserve ended", "release");
            assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.CANCELED);
        }

        @Test
        void aCancellationEndsRetriesAndReachesTheChildren() {
            beans.deploy(run -> {
                run.flow.onFailure(() -> run.shop.echo("undo " + run.input));
                return run.input.equals("parent")
                        ? run.flow.child(Script.class).run("child")
                        : run.shop.other("retried");
            });
            beans.failing.add("retried");
            beans.start("w", "parent");

            cancel("w");

            assertThatThrownBy(() -> beans.result("w")).hasRootCauseInstanceOf(WorkflowCancellation.class);
            assertThat(beans.calls).containsExactly("retried", "undo child", "undo parent");
            lab.pass(MINUTE);
            assertThat(lab.scheduler.names()).isEmpty();
        }

        @Test
        void aSuspendedWorkflowSeesItsEventsInOrderWhenItResumes() {
            beans.deploy(run -> run.shop.echo(run.next()) + run.next() + run.next());
            beans.start("w", "");
            lab.result(beans.client().suspend("w"));
            beans.signal("w", "a");
            beans.signal("w", "b");
            assertThat(beans.calls).isEmpty();

            lab.result(beans.client().resume("w"));
            lab.pass(MINUTE);
            lab.killAll();
            beans.signal("w", "c");

            assertThat(beans.result("w")).isEqualTo("abc");
        }

        @Test
        void aRerunRepeatsItsStepAndTheOnesBesideIt() {
            beans.deploy(run -> run.shop.echo("a")
                    + run.flow.all(Stream.of("b", "c", "d")
                            .map(text -> run.flow.async(() -> run.shop.echo(text)))
                            .toList())
                    + run.next());
            beans.start("w", "");
            beans.signal("w", "!");
            beans.result("w");
            beans.calls.clear();

            lab.result(lab.client()
                    .rerun(RerunWorkflowFromEventRequest.newBuilder()
                            .setSourceInstanceID("w")
                            .setNewInstanceID("x")
                            .setEventID(2)
                            .build()));
            lab.pass(MINUTE);
            lab.killAll();
            beans.signal("x", "?");

            assertThat(beans.result("x")).isEqualTo("a[b, c, d]?");
            assertThat(beans.calls).containsExactlyInAnyOrder("b", "c", "d");
        }

        @ParameterizedTest
        @ValueSource(strings = {"activity", "step"})
        void codeThatCrashesItsInstanceIsQuarantinedAndOthersGoOn(String poison) {
            beans.deploy(run ->
                    run.input.equals("activity") ? run.shop.slow("poison").block() : run.shop.echo(run.input));
            beans.stepTime = poison.equals("step") ? Duration.ofSeconds(5) : Duration.ZERO;
            beans.start("w", poison);
            IntSupplier begun =
                    poison.equals("step") ? beans.replays::get : () -> Collections.frequency(beans.calls, "poison");
            int crashes = 0;
            for (int second = 0, seen = 0; second < 600; second += 2) {
                lab.pass(Duration.ofSeconds(2));
                if (begun.getAsInt() > seen) {
                    seen = begun.getAsInt();
                    crashes++;
                    lab.killAll();
                }
            }
            beans.stepTime = Duration.ZERO;

            assertThat(crashes).isBetween(6, 10);
            assertThat(log.at(Level.WARN))
                    .anySatisfy(line -> assertThat(line).contains("worker_crashes", "instances have ended"));
            beans.start("other", "fine");
            assertThat(beans.result("other")).isEqualTo("fine");
            assertThat(beans.result("w")).isNotEmpty();
        }

        @Test
        void misuseStallsWithItsCure() {
            beans.deploy(run -> switch (run.input) {
                case "condition" ->
                    "" + run.flow.await(MINUTE, () -> run.shop.echo("a").isEmpty());
                case "thread" ->
                    CompletableFuture.supplyAsync(() -> run.shop.echo("a"), beans.threads)
                            .join();
                case "caught" -> {
                    try {
                        yield run.flow.continueAsNew("");
                    } catch (Throwable continuation) {
                        yield run.next();
                    }
                }
                default -> "x".repeat(5 << 20);
            });
            Stream.of("condition", "thread", "caught", "huge").forEach(input -> beans.start(input, input));

            beans.assertStalled("condition", "takes a step in a condition");
            beans.assertStalled("thread", "has left its thread");
            beans.assertStalled("caught", "goes on after WorkflowContext.continueAsNew");
            beans.assertStalled("huge", "max body size");
            assertThat(beans.calls).isEmpty();
        }
    }

    @dev.inlay.workflow.Workflow("Script")
    interface Newer extends Script {

        @dev.inlay.workflow.Signal
        void hurry();
    }
}
