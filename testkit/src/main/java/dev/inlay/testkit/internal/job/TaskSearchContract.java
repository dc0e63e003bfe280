package dev.inlay.testkit.internal.job;

import static dev.inlay.job.TaskState.DUE;
import static dev.inlay.job.TaskState.FAILED;
import static dev.inlay.job.TaskState.RETRYING;
import static dev.inlay.job.TaskState.RUNNING;
import static dev.inlay.job.TaskState.SCHEDULED;
import static dev.inlay.job.TaskState.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.TaskRecorder;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** How an application finds its tasks with each of Inlay's schedulers, and for how long the failed ones stay. */
@SuppressWarnings("NullAway.Init")
public abstract class TaskSearchContract extends SchedulerContract {

    private static final TaskOptions NOW = TaskOptions.now();
    private static final TaskOptions TOMORROW = TaskOptions.after(Duration.ofDays(1));

    private final Sinks.Empty<Void> ended = Sinks.empty();
    private @Nullable TestApplication searched;
    private BlockingJobClient client;

    /** Stands for a bean: a call names the method and its one argument. */
    private static final class Call {
        private String method = "";
        private String argument = "";

        void of(String name, String value) {
            method = name;
            argument = value;
        }
    }

    private JobRegistry create() {
        TestApplication app = new TestApplication(SHOP, scheduler, time);
        searched = app;
        client = app.client(JobClient.class).blocking();
        Mono<Void> failure = Mono.defer(() -> Mono.error(new IllegalStateException("the bank is closed")));
        add(app, "works", 1, Mono.empty());
        add(app, "waits", 1, ended.asMono());
        add(app, "repeats", 2, failure);
        add(app, "fails", 1, failure);
        add(app, "pays", 1, failure);
        JobRegistry registry = app.client(JobRegistry.class);
        registry.methodNames().forEach(registry::keepArgumentsOf);
        registry.tasks().setRecorder(new TaskRecorder() {
            @Override
            public <T> Recorded record(Class<T> type, TaskCall<T> call) {
                Call made = new Call();
                assertThatCode(() -> call.call(type.cast(made))).doesNotThrowAnyException();
                return new Recorded(
                        registry.definitions().stream()
                                .filter(method -> method.name().equals(made.method))
                                .findFirst()
                                .orElseThrow(),
                        JsonCodec.standard().encode(List.of(made.argument)));
            }
        });
        return registry;
    }

    private static void add(TestApplication app, String name, int attempts, Mono<Void> body) {
        Backoff hour = new Backoff(Duration.ofHours(1), Duration.ofHours(1), 2);
        int concurrency = name.equals("waits") ? 1 : 0;
        app.add(name, Duration.ZERO, new JobPolicy(attempts, hour, List.of(), null, concurrency, null, 0), job -> body);
    }

    private void run() {
        Objects.requireNonNull(searched).start().block(LIMIT);
    }

    @AfterEach
    void stopSearched() {
        ended.tryEmitEmpty();
        if (searched != null) {
            searched.stop().block(LIMIT);
        }
    }

    private String enqueue(String method, String argument, TaskOptions options) {
        return client.enqueue(Call.class, call -> call.of(method, argument), options);
    }

    private void enqueueMany(String method, int count, TaskOptions options) {
        client.enqueueAll(
                Call.class,
                IntStream.range(0, count).boxed().toList(),
                (call, i) -> call.of(method, "filler"),
                i -> options);
    }

    private void awaitCount(TaskState state, long count) {
        until(() -> client.count(TaskQuery.inState(state)).total() == count);
    }

    private List<TaskInfo> all(TaskQuery query) {
        List<TaskInfo> tasks = new ArrayList<>();
        String token = null;
        do {
            TaskPage page = client.search(query.withPageToken(token));
            tasks.addAll(page.tasks());
            token = page.nextPageToken();
        } while (token != null);
        return tasks;
    }

    private List<TaskInfo> find(String text) {
        return all(TaskQuery.matching(text));
    }

    @Test
    void aTaskIsFoundByKeyLabelAndArgumentsInEveryState() {
        create();
        run();
        TaskOptions now = NOW.withKey("order-4711").withLabel("Mail for \"Zoë\", 0815");
        List.of("works", "waits", "repeats", "fails").forEach(method -> enqueue(method, "s3cret", now));
        awaitCount(RUNNING, 1);
        enqueue("waits", "s3cret", NOW.withLabel("Mail for \"Zoë\", 0815"));
        enqueue("pays", "s3cret", TOMORROW.withKey("order-4711").withLabel("Mail for \"Zoë\", 0815"));
        enqueue("pays", "other", TOMORROW.withKey("order-4712"));
        until(() -> find("0815").stream().map(TaskInfo::state).toList().equals(List.of(TaskState.values())));

        List<TaskInfo> found = find("mail for \"zoë\"");
        assertThat(found)
                .extracting(TaskInfo::state, TaskInfo::method, TaskInfo::failedAttempts)
                .containsExactly(
                        tuple(RUNNING, "waits", 0),
                        tuple(RETRYING, "repeats", 1),
                        tuple(FAILED, "fails", 1),
                        tuple(DUE, "waits", 0),
                        tuple(SCHEDULED, "pays", 0),
                        tuple(SUCCEEDED, "works", 0));
        assertThat(found)
                .extracting(TaskInfo::label, TaskInfo::arguments)
                .containsOnly(tuple("Mail for \"Zoë\", 0815", "[\"s3cret\"]"));
        assertThat(find("order-4711")).hasSize(5).allMatch(task -> "order-4711".equals(task.key()));
        assertThat(all(TaskQuery.matching("s3cret").withLimit(1))).isEqualTo(found);
        assertThat(all(TaskQuery.all().withLimit(2))).hasSize(7).containsSubsequence(found);
        assertThat(client.count(TaskQuery.all()))
                .isEqualTo(new TaskCount(
                        7, Map.of("works", 1L, "waits", 2L, "repeats", 1L, "fails", 1L, "pays", 2L), true));
        assertThat(client.count(TaskQuery.matching("0815")).total()).isEqualTo(6);
        assertThat(find("waits")).extracting(TaskInfo::state).containsExactly(RUNNING, DUE);

        assertThat(all(TaskQuery.matching("s3cret").withoutArguments())).isEmpty();
        assertThat(all(TaskQuery.all().withoutArguments())).hasSize(7).allMatch(task -> task.arguments() == null);

        TaskInfo.Failure failure = Objects.requireNonNull(found.get(2).failure());
        assertThat(failure.reason()).isEqualTo("IllegalStateException: the bank is closed");
        assertThat(failure.stackTrace()).contains("TaskSearchContract.java");
        assertThat(find(failure.id())).containsExactly(found.get(2));
        assertThatThrownBy(() -> client.search(TaskQuery.all().withPageToken("no token")))
                .hasMessageContaining("the page token is invalid");
        ended.tryEmitEmpty();
    }

    @Test
    void aTaskIsFoundByEachSearchOfItsInstanceWhileItRunsAndSucceeds() {
        create();
        run();
        for (int order = 100; order < 120; order++) {
            enqueue("works", "", NOW.withLabel("Mail " + order));
            List<TaskInfo> found;
            do {
                found = find("Mail " + order);
                assertThat(found).isNotEmpty();
            } while (found.get(found.size() - 1).state() != SUCCEEDED);
        }
    }

    @Test
    void aSearchForAMethodThatNeitherCodeNorStoredWorkHasFails() {
        create();
        run();
        client.schedule(TaskNames.of("elsewhere", null), JobOptions.after(Duration.ofDays(1)));

        for (String method : List.of("works", "elsewhere", JobMethodStatus.OTHER)) {
            assertThat(all(TaskQuery.inState(FAILED).withMethod(method))).isEmpty();
        }
        TaskQuery misspelt = TaskQuery.all().withMethod("wroks");
        assertThatThrownBy(() -> client.search(misspelt)).hasMessageContainingAll("'wroks'", "works", "elsewhere");
        assertThatThrownBy(() -> client.count(misspelt)).hasMessageContaining("'wroks'");
    }

    @Test
    void theIndexFindsTasksBehindMoreOthersThanASearchReads() {
        create();
        run();
        String odd = "a key\nthat no name can have " + "x".repeat(300);
        for (String method : List.of("fails", "works")) {
            TaskOptions due = method.equals("fails") ? NOW : TaskOptions.after(Duration.ofDays(2));
            enqueue(method, "", due.withKey("order-1"));
            enqueue(method, "", due.withKey(odd));
            enqueue(method, "", due.withLabel("Invoice 20270001 in 2027"));
            enqueue(method, "", due.withKey("k").withLabel("Parcel 77"));
        }
        enqueue("pays", "", TaskOptions.after(Duration.ofDays(2)));
        awaitCount(FAILED, 4);
        enqueueMany("fails", 1001, NOW);
        enqueueMany("works", 1001, TOMORROW);
        awaitCount(FAILED, 1005);

        for (String text : List.of("order-1", odd, "20270001", "invoice 20270001 in 2027", "Parcel 77", "77")) {
            assertThat(find(text)).as(text).extracting(TaskInfo::state).containsExactly(FAILED, SCHEDULED);
        }
        assertThat(client.search(TaskQuery.matching("Parcel"))).isEqualTo(new TaskPage(List.of(), null, false));
        assertThat(client.search(TaskQuery.inState(SCHEDULED).withMethod("pays"))
                        .tasks())
                .hasSize(1);
    }

    @Test
    void pagesHaveEachTaskOnceInTheOrderOfTimeThoughManyAreDueTogether() {
        create();
        run();
        List.of("works", "pays").forEach(client::pause);
        Instant past = time.now().minusSeconds(60);
        for (int second : List.of(2, 0, 1)) {
            for (String method : List.of("works", "pays")) {
                enqueueMany(method, 4, TaskOptions.at(past.plusSeconds(second)));
                enqueueMany(method, 2, TaskOptions.at(past.plus(Duration.ofDays(1L + second))));
            }
        }
        Comparator<TaskInfo> byTime = Comparator.comparing(TaskInfo::time);
        assertPages(DUE, 24, byTime);
        assertPages(SCHEDULED, 12, byTime);

        List.of("works", "pays").forEach(client::resume);
        assertPages(FAILED, 12, byTime.reversed());
        assertPages(SUCCEEDED, 12, byTime.reversed());
    }

    private void assertPages(TaskState state, int count, Comparator<TaskInfo> order) {
        awaitCount(state, count);
        List<TaskInfo> tasks = all(TaskQuery.inState(state).withLimit(5));
        assertThat(tasks).isSortedAccordingTo(order).allMatch(task -> "[\"filler\"]".equals(task.arguments()));
        assertThat(tasks).extracting(TaskInfo::name).hasSize(count).doesNotHaveDuplicates();
    }

    @Test
    void failedWorkStaysForTheRetentionOfItsMethodAlsoWhereNoInstanceHasTheMethod() {
        JobRegistry registry = create();
        registry.retention().set("fails", RetentionRules.Rule.parse("failedRetention", "30d"));
        run();
        for (String method : List.of("fails", "pays")) {
            enqueue(method, "", NOW);
            client.schedule(method + "-1", JobOptions.after(Duration.ZERO));
        }
        awaitCount(FAILED, 4);

        assertThat(failedAfter(Duration.ofDays(29))).isEqualTo(Map.of("fails", 2L, "pays", 2L));
        assertThat(failedAfter(Duration.ofDays(3650))).isEqualTo(Map.of("pays", 2L));
    }

    /** As an instance with the default retention and with only another method counts them. */
    private Map<String, Long> failedAfter(Duration pause) {
        stopSearched();
        restartAfter(pause);
        TestApplication other = new TestApplication(SHOP, scheduler, time);
        searched = other;
        add(other, "works", 1, Mono.empty());
        run();
        return Objects.requireNonNull(
                other.client(JobInspection.class).countFailed().block(LIMIT));
    }
}
