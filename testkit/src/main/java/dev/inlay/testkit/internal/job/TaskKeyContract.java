package dev.inlay.testkit.internal.job;

import static dev.inlay.testkit.internal.Proxies.proxy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.control.CancelRequest;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.KeyBacklogs;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.run.FailureMethod;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobMethodRunner;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.TaskRecorder;
import dev.inlay.internal.job.scheduler.EncryptingScheduler;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskReceipt;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.job.TaskState;
import dev.inlay.scheduler.JobSchedulerException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** What tasks can rely on with each of Inlay's schedulers: concurrency keys, the choices for a duplicate, and the call after the last attempt. */
@SuppressWarnings("NullAway.Init")
public abstract class TaskKeyContract extends TaskSearchContract {

    private static final TaskOptions NOW = TaskOptions.now();
    private static final TaskOptions TOMORROW = TaskOptions.after(Duration.ofDays(1));

    /** The arguments of each run. */
    private final List<String> calls = new CopyOnWriteArrayList<>();

    private final Sinks.Empty<Void> gate = Sinks.empty();
    private @Nullable TestApplication shop;
    private JobRegistry registry;
    private BlockingJobClient tasks;
    private UnaryOperator<JobScheduler> schedulerOfShop = UnaryOperator.identity();

    private static JobPolicy policy(int attempts, int concurrencyPerKey) {
        return new JobPolicy(
                attempts,
                new Backoff(Duration.ofMillis(1), Duration.ofMillis(1), 2),
                List.of(),
                null,
                0,
                null,
                0,
                concurrencyPerKey);
    }

    /** Has the method {@code sync}, and {@code gaveUp} for its failures, which fails once itself. */
    private void startShop(JobPolicy policy, Function<String, Mono<Void>> body) {
        TestApplication app = new TestApplication(SHOP, schedulerOfShop.apply(scheduler), time);
        shop = app;
        registry = app.client(JobRegistry.class);
        tasks = app.client(JobClient.class).blocking();
        JobDefinition sync = app.addTask("sync", policy, arguments -> {
            String text = arguments.substring(2, arguments.length() - 2);
            calls.add(text);
            return body.apply(text);
        });
        JobDefinition gaveUp = app.addTask("gaveUp", policy(2, 0), arguments -> {
            calls.add(arguments);
            return JobContext.current().attempt() == 1 ? Mono.error(new IllegalStateException()) : Mono.empty();
        });
        registry.onFailure(
                "sync", new FailureMethod(gaveUp, 1, failure -> json(failure.attempts() + " " + failure.message())));
        registry.tasks().setRecorder(new TaskRecorder() {
            @Override
            public <T> Recorded record(Class<T> type, TaskCall<T> call) {
                StringBuilder text = new StringBuilder();
                assertThatCode(() -> call.call(type.cast(text))).doesNotThrowAnyException();
                return new Recorded(sync, json(List.of(text.toString())));
            }
        });
        app.start().block(LIMIT);
    }

    private static byte[] json(Object value) {
        return JsonCodec.standard().encode(value);
    }

    @AfterEach
    void stopShop() {
        gate.tryEmitEmpty();
        if (shop != null) {
            shop.stop().block(LIMIT);
        }
    }

    private TaskReceipt submit(String text, TaskOptions options) {
        return tasks.submit(StringBuilder.class, call -> call.append(text), options);
    }

    private void awaitNoTask(String name) {
        until(() -> tasks.get(name) == null);
    }

    @Test
    void theBacklogOfAKeyWaitsWithinItsLimitAndDelaysNoOtherKey() {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        startShop(policy(1, 2), text -> {
            if (!text.equals("big")) {
                return Mono.empty();
            }
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            return gate.asMono().doOnTerminate(running::decrementAndGet);
        });
        tasks.enqueueAll(
                StringBuilder.class, Collections.nCopies(12, "big"), StringBuilder::append, NOW::withConcurrencyKey);
        until(() -> calls.size() == 2);

        awaitNoTask(submit("small", NOW.withConcurrencyKey("Café #1")).name());

        assertThat(calls).containsExactly("big", "big", "small");
        assertThat(tasks.methods()).extracting(JobMethodStatus::backlog).containsExactly(0L, 10L);
        gate.tryEmitEmpty();
        until(() -> calls.size() == 13);
        assertThat(most).hasValue(2);
    }

    @Test
    void theTasksOfAKeyStartInTheOrderOfTheirDueTimes() {
        startShop(policy(1, 1), text -> Mono.empty());
        tasks.pause("sync");
        Instant start = time.now().minusSeconds(10);
        for (int second : List.of(3, 1, 4, 2)) {
            submit("at " + second, TaskOptions.at(start.plusSeconds(second)).withConcurrencyKey("tea"));
        }

        tasks.resume("sync");

        until(() -> calls.size() == 4);
        assertThat(calls).containsExactly("at 1", "at 2", "at 3", "at 4");
    }

    @Test
    void theWaitingTasksOfEachConcurrencyKeyAreCounted() {
        startShop(policy(1, 1), text -> gate.asMono());
        tasks.pause("sync");
        tasks.enqueueAll(
                StringBuilder.class,
                List.of("ann", "bob", "ann", "Café #1"),
                StringBuilder::append,
                NOW::withConcurrencyKey);

        until(() -> backlogs("").keys().size() == 3);

        assertThat(backlogs("").keys()).contains(new KeyBacklogs.Backlog("ann", 2), new KeyBacklogs.Backlog("bob", 1));
        assertThat(backlogs("Café #1").keys()).containsExactly(new KeyBacklogs.Backlog("Café #1", 1));
        assertThat(backlogs("an").keys()).containsExactly(new KeyBacklogs.Backlog("an", 0));
    }

    private KeyBacklogs backlogs(String key) {
        return Objects.requireNonNull(registry.control(ControlCall.KEY_BACKLOGS, new KeyBacklogs.Query("sync", key))
                .block(LIMIT));
    }

    @Test
    void aDuplicateOfAWaitingTaskIsDroppedOrReplacesIt() {
        startShop(policy(1, 0), text -> Mono.empty());
        TaskReceipt first = submit("first", TOMORROW.withKey("a").onDuplicate(OnDuplicate.REPLACE));

        assertThat(List.of(
                        first,
                        submit("dropped", NOW.withKey("a")),
                        submit("dropped", NOW.withKey("a").onDuplicate(OnDuplicate.RUN_AGAIN)),
                        submit("last", NOW.withKey("a").onDuplicate(OnDuplicate.REPLACE))))
                .allMatch(receipt -> receipt.name().equals(first.name()) && !receipt.isProvisional())
                .extracting(TaskReceipt::outcome)
                .containsExactly(Outcome.ENQUEUED, Outcome.DROPPED, Outcome.DROPPED, Outcome.REPLACED);
        awaitNoTask(first.name());
        assertThat(calls).containsExactly("last");
    }

    @Test
    void aDuplicateOfARunningTaskRunsOnceAfterIt() {
        startShop(policy(1, 0), text -> gate.asMono());
        TaskOptions again = NOW.withKey("a").onDuplicate(OnDuplicate.RUN_AGAIN);
        String name = submit("first", again).name();
        until(() -> calls.size() == 1);

        assertThat(submit("dropped", NOW.withKey("a")).outcome()).isEqualTo(Outcome.DROPPED);
        assertThat(submit("again", again).outcome()).isEqualTo(Outcome.FOLLOWS);
        submit("again", again);
        submit("other", NOW);
        until(() -> calls.contains("other"));

        assertThat(calls).containsExactly("first", "other");
        gate.tryEmitEmpty();
        awaitNoTask(name);
        assertThat(calls).containsExactly("first", "other", "again");
    }

    /** The first run waits for the gate, and then fails. Returns the name of its task. */
    private String startFailingRun(int attempts) {
        startShop(
                policy(attempts, 0),
                text -> calls.size() == 1
                        ? gate.asMono().then(Mono.error(new IllegalStateException("no paper")))
                        : Mono.empty());
        tasks.pause("gaveUp");
        String name =
                submit("first", NOW.withKey("a").withLabel("Payout 97001")).name();
        until(() -> calls.size() == 1);
        return name;
    }

    private List<TaskInfo> search(String text) {
        return tasks.search(TaskQuery.matching(text)).tasks();
    }

    @Test
    void aLastAttemptIsKeptAlthoughADuplicateHasItsRow() {
        assertKeptDespite(1, "first", OnDuplicate.RUN_AGAIN);
    }

    @Test
    void anAttemptIsKeptIfADuplicateWithOtherArgumentsTakesItsRetries() {
        assertKeptDespite(5, "second", OnDuplicate.REPLACE);
    }

    private void assertKeptDespite(int attempts, String follower, OnDuplicate choice) {
        String name = startFailingRun(attempts);
        submit(follower, NOW.withKey("a").onDuplicate(choice));
        assertThat(search("97001")).extracting(TaskInfo::state).containsExactly(TaskState.RUNNING);
        assertThat(tasks.count(TaskQuery.inState(TaskState.RUNNING)).total()).isEqualTo(1);

        gate.tryEmitEmpty();
        awaitNoTask(name);
        until(() -> search("97001").size() == 2);

        List<TaskInfo> found = search("97001");
        assertThat(found)
                .extracting(TaskInfo::state, TaskInfo::method, TaskInfo::key, TaskInfo::arguments)
                .containsExactly(
                        tuple(TaskState.FAILED, "sync", "a", "[\"first\"]"),
                        tuple(TaskState.DUE, "gaveUp", "a", "[\"first\",\"1 no paper\"]"));
        assertThat(Objects.requireNonNull(found.get(0).failure()).stackTrace()).contains("TaskKeyContract.java");
        assertThat(scheduler.failedTriggers().retry(null).block(LIMIT)).isEqualTo(1);
        until(() -> calls.size() == 3);
        assertThat(calls).containsExactly("first", follower, "first");
    }

    @Test
    void aDuplicateWithTheSameArgumentsIsTheRetryOfAFailedAttempt() {
        String name = startFailingRun(5);
        submit("first", NOW.withKey("a").onDuplicate(OnDuplicate.RUN_AGAIN));

        assertNoFailureAfterSecondRun(name);
    }

    private void encrypt() {
        KeySource keys = Keyring.of(AesKey.of("0f".repeat(32)), List.of());
        schedulerOfShop = real -> new EncryptingScheduler(real, keys);
    }

    @Test
    void a_scheduler_without_the_key_recognizes_a_duplicate_with_the_same_arguments() {
        encrypt();
        aDuplicateWithTheSameArgumentsIsTheRetryOfAFailedAttempt();
    }

    @Test
    void a_displaced_task_is_kept_encrypted_with_its_reason() {
        encrypt();
        String name = startFailingRun(5);
        submit("second", NOW.withKey("a").onDuplicate(OnDuplicate.REPLACE));

        gate.tryEmitEmpty();
        awaitNoTask(name);
        until(() -> failed().size() == 1);

        assertThat(failed()).singleElement().satisfies(stored -> {
            assertThat(stored.reason()).matches(Ciphertext.PATTERN);
            assertThat(stored.data().value()).asString().matches(Ciphertext.PATTERN);
        });
        TaskInfo found =
                tasks.search(TaskQuery.inState(TaskState.FAILED)).tasks().getFirst();
        assertThat(found.arguments()).isEqualTo("[\"first\"]");
        assertThat(Objects.requireNonNull(found.failure()).reason()).contains("no paper");
        assertThat(Objects.requireNonNull(found.failure()).stackTrace()).contains("TaskKeyContract.java");
    }

    @Test
    void aDeletedTaskIsNotKeptThoughItsKeyIsUsedAgain() {
        String name = startFailingRun(5);
        tasks.delete(name);
        submit("second", NOW.withKey("a"));

        assertNoFailureAfterSecondRun(name);
    }

    @Test
    void aTaskThatFailsBeforeItLearnsOfItsCancellationIsNotKept() {
        String name = startFailingRun(5);
        // As another instance does it.
        registry.control(ControlCall.CANCEL, new CancelRequest(name, "sync", registry.history()))
                .block(LIMIT);
        submit("second", NOW.withKey("a").onDuplicate(OnDuplicate.REPLACE));

        assertNoFailureAfterSecondRun(name);
    }

    private void assertNoFailureAfterSecondRun(String name) {
        gate.tryEmitEmpty();
        awaitNoTask(name);

        assertThat(calls).hasSize(2);
        assertThat(failed()).isEmpty();
        assertThat(search("gaveUp")).isEmpty();
    }

    @Test
    void aDuplicateBetweenTheFailureAndItsRecordDoesNotLoseIt() {
        schedulerOfShop = real -> beforeFirstTaskOf(
                "gaveUp",
                real,
                Mono.defer(() -> Objects.requireNonNull(shop)
                        .client(JobClient.class)
                        .submit(
                                StringBuilder.class,
                                call -> call.append("second"),
                                NOW.withKey("a").onDuplicate(OnDuplicate.REPLACE))));
        startFailingRun(1);

        gate.tryEmitEmpty();
        until(() -> failed().size() == 1 && calls.size() == 2);

        assertThat(calls).containsExactly("first", "second");
    }

    @Test
    void theLastOfManyItemsWithOneKeyReplacesTheOthers() {
        startShop(policy(1, 0), text -> Mono.empty());

        tasks.enqueueAll(
                StringBuilder.class,
                IntStream.range(0, 60).boxed().toList(),
                (call, item) -> call.append(item),
                item -> TOMORROW.withKey(item % 3 == 0 ? "" : "k" + item % 3)
                        .onDuplicate(item % 3 == 0 ? OnDuplicate.DROP : OnDuplicate.REPLACE));

        assertThat(search("sync"))
                .extracting(TaskInfo::arguments)
                .containsExactlyInAnyOrder("[\"0\"]", "[\"58\"]", "[\"59\"]");
    }

    @Test
    void theCallAfterTheLastAttemptOutlastsARestartAndHasItsOwnAttempts() {
        startShop(policy(2, 0), text -> Mono.error(new IllegalStateException("no paper")));
        tasks.pause("gaveUp");
        submit("letter", NOW);
        until(() -> failed().size() == 1);

        stopShop();
        restartAfter(Duration.ZERO);
        startShop(policy(2, 0), text -> Mono.empty());
        tasks.resume("gaveUp");

        until(() -> calls.size() == 4);
        String arguments = "[\"letter\",\"2 no paper\"]";
        assertThat(calls).containsExactly("letter", "letter", arguments, arguments);
    }

    @Test
    void theCallAfterTheLastAttemptOutlastsAWriteThatFails() {
        schedulerOfShop = real -> beforeFirstTaskOf(
                "gaveUp",
                real,
                Mono.error(new JobSchedulerException(JobSchedulerException.Reason.FAILED, "the disk is full", null)));
        startShop(policy(1, 0), text -> Mono.error(new IllegalStateException("no paper")));
        tasks.pause("gaveUp");

        submit("letter", NOW);
        until(() -> failed().size() == 1);

        assertThat(calls).containsExactly("letter");
        assertThat(tasks.methods()).extracting(JobMethodStatus::backlog).containsExactly(1L, 0L);
    }

    /** A scheduler that lets something happen once, before it stores a task of a method. */
    private static JobScheduler beforeFirstTaskOf(String method, JobScheduler real, Mono<?> event) {
        AtomicBoolean hasHappened = new AtomicBoolean();
        return proxy(
                JobScheduler.class,
                (scheduler, call, arguments) -> call.getName().equals("schedule")
                                && method.equals(TaskNames.methodOf(
                                        ((JobSpec) arguments[0]).key().name()))
                                && !hasHappened.getAndSet(true)
                        ? event.then((Mono<?>) call.invoke(real, arguments))
                        : call.invoke(real, arguments));
    }

    @Test
    void aLastAttemptThatIsRepeatedAfterACrashAddsNoSecondCall() {
        startShop(policy(1, 0), text -> Mono.error(new IllegalStateException("no paper")));
        tasks.pause("gaveUp");
        String name = TaskNames.of("sync", null);
        DueJob job =
                new DueJob(new JobKey(JobTarget.APPLICATION, name), new JobData("", json(List.of("letter"))), true);
        TriggerAttempt attempt = new TriggerAttempt(1, 1, 0, 1, time.now());
        JobMethodRunner method = Objects.requireNonNull(
                Objects.requireNonNull(registry.handlerOf(name)).method());

        registry.track(job, attempt, TriggerClaim.PERMANENT, "sync", run -> method.run(run, call -> call))
                .retry(1)
                .onErrorComplete()
                .block(LIMIT);

        assertThat(calls).containsExactly("letter", "letter");
        assertThat(tasks.methods()).extracting(JobMethodStatus::backlog).containsExactly(1L, 0L);
    }
}
