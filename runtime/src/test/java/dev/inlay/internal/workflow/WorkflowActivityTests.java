package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** How often activities run, and where their results go, in both modes. */
class WorkflowActivityTests {

    @Nested
    class Fast extends Scenarios {
        Fast() {
            super(false);
        }
    }

    @Nested
    class WithDaprReminders extends Scenarios {
        WithDaprReminders() {
            super(true);
        }
    }

    abstract static class Scenarios {

        private final Lab lab;

        Scenarios(boolean writesDaprReminders) {
            lab = new Lab(1, 3, Lab.settings(writesDaprReminders));
            lab.workflows.put("long", flow -> flow.call("slow", "x"));
        }

        @Test
        void aLongActivityRunsOnceWhileItsWorkflowMoves() {
            lab.start("long", "a", "");

            for (int move = 0; move < 4; move++) {
                lab.pass(Duration.ofSeconds(13));
                lab.moveAll(Duration.ZERO);
            }

            assertThat(lab.output("a")).isEqualTo("x");
            assertThat(lab.activities).containsExactly("x");
        }

        @Test
        void activitiesThatNobodyWaitsForRun() {
            lab.workflows.put("forget", flow -> {
                IntStream.range(0, 30).forEach(number -> flow.activity("echo", "" + number));
                return "";
            });
            lab.scheduler.delay = Duration.ofSeconds(1);

            lab.start("forget", "a", "");
            lab.pass(Duration.ofSeconds(4));

            assertThat(lab.activities).hasSize(30).doesNotHaveDuplicates();
        }

        private void replyAfterTheEndOfTheStream(String result) {
            lab.start("long", "a", "");
            lab.pass(Duration.ofSeconds(5));
            lab.workers.forEach(Disposable::dispose);
            lab.pass(Duration.ofSeconds(1));
            ActivityResponse reply = ActivityResponse.newBuilder()
                    .setInstanceId("a")
                    .setResult(StringValue.of(result))
                    .build();
            for (LabInstance instance : lab.instances) {
                instance.engine.workers().reply(reply);
                instance.connectWorker();
            }
        }

        @Test
        void theReplyOfAWorkerThatHasLostItsStreamCounts() {
            replyAfterTheEndOfTheStream("late");

            assertThat(lab.output("a")).isEqualTo("late");
        }

        @Test
        void aLateReplyHasTheSameLimitAsOthers() {
            replyAfterTheEndOfTheStream("x".repeat(Lab.MAX_BODY_SIZE - 100));

            assertThat(lab.end("a").getFailureDetails().getErrorMessage()).contains("PayloadTooLarge");
        }

        @ParameterizedTest
        @CsvSource({"50, 30, false", "200, 60, true"})
        void aSidecarWaitsForItsActivitiesForAPartOfItsGracePeriod(int grace, int waited, boolean isStored) {
            lab.start("long", "a", "");
            lab.pass(Duration.ofMillis(100));
            lab.instances.forEach(instance -> instance.workflows.drainWithin(Duration.ofSeconds(grace)));
            Instant before = lab.time.now();

            lab.result(Flux.fromIterable(lab.instances)
                    .flatMap(instance -> instance.workflows.drainInbound())
                    .then());

            assertThat(Duration.between(before, lab.time.now()))
                    .isCloseTo(Duration.ofSeconds(waited), Duration.ofSeconds(1));
            assertThat(lab.result(lab.client().read("a")).history().openTask(0) == null)
                    .isEqualTo(isStored);
        }

        @Test
        void theResultForAnAbsentApplicationWaitsInTheSchedulerService() {
            lab.scheduler.addresses = List.of("scheduler:50006");
            HistoryEvent.Builder task = Events.at(lab.time.now()).setEventId(0);
            task.getRouterBuilder().setSourceAppID("absent").setTargetAppID(Lab.APP.appId());
            task.getTaskScheduledBuilder().setName("echo").setInput(StringValue.of("x"));

            lab.result(lab.instances
                    .get(0)
                    .client(RuntimeActors.class)
                    .invoke(
                            new ActorKey(new ActorTypes(Lab.APP).activities(""), "theirs::0::1"),
                            Protocol.request(
                                    Protocol.EXECUTE,
                                    MessageHeaders.empty(),
                                    MessageBody.of(task.build().toByteArray()))));
            lab.pass(Duration.ofSeconds(5));

            assertThat(lab.activities).containsExactly("x");
            assertThat(lab.scheduler.jobs.values()).singleElement().satisfies(job -> {
                assertThat(job.key().target())
                        .isEqualTo(JobTarget.actor("dapr.internal.default.absent.workflow", "theirs"));
                assertThat(job.key().name()).startsWith("activity-result");
                assertThat(Protocol.parse(HistoryEvent.parser(), job.data().value())
                                .getTaskCompleted()
                                .getResult()
                                .getValue())
                        .isEqualTo("x");
            });
        }

        @Test
        void theResultOfAnEarlierGenerationIsDropped() {
            lab.workflows.put("twice", flow -> {
                int task = flow.activity("slow", flow.input());
                return flow.input().equals("old") ? flow.continueAsNew(flow.event("go")) : flow.join(task);
            });
            lab.start("twice", "a", "old");
            lab.pass(Duration.ofSeconds(30));

            lab.raise("a", "go", "new");

            assertThat(lab.output("a")).isEqualTo("new");
        }

        @Test
        void aFailedActivityReachesTheCode() {
            lab.workflows.put("failing", flow -> flow.call("fail", "why"));

            lab.start("failing", "a", "");

            assertThat(lab.end("a").getFailureDetails().getErrorMessage()).isEqualTo("Broken: why");
        }

        @Test
        void theItemsOfAWorkerThatVanishesGoToAnother() {
            lab.start("long", "a", "");
            lab.pass(Duration.ofSeconds(5));

            lab.instances.forEach(LabInstance::connectWorker);
            lab.workers.forEach(Disposable::dispose);

            assertThat(lab.output("a")).isEqualTo("x");
            assertThat(lab.activities).hasSize(2);
        }

        @Test
        void whatWasAcknowledgedContinuesAfterAnOutage() {
            lab.workflows.put("long", flow -> flow.call("slow", "x") + flow.call("slow", "y"));
            lab.start("long", "a", "");
            lab.pass(Duration.ofSeconds(5));

            lab.store.isDown = true;
            lab.pass(Duration.ofMinutes(3));
            lab.store.isDown = false;
            lab.pass(Duration.ofSeconds(20));
            lab.scheduler.isDown = true;
            lab.pass(Duration.ofMinutes(3));
            lab.scheduler.isDown = false;

            assertThat(lab.output("a")).isEqualTo("xy");
            assertThat(lab.activities).containsExactly("x", "y");
        }
    }
}
