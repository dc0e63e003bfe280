package dev.inlay.formats.clinic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.formats.clinic.Clinic.Patient;
import dev.inlay.formats.clinic.Clinic.Reception;
import dev.inlay.formats.clinic.Clinic.Treatment;
import dev.inlay.formats.clinic.Clinic.Ward;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The replicas of one deployment of the clinic. */
public final class RunningClinic implements AutoCloseable {

    /** Each payload is {@code secret-of-} and one of these. */
    static final List<String> PLACES = List.of(
            "state",
            "actor",
            "reminder",
            "input",
            "result",
            "signal",
            "task",
            "context",
            "history",
            "log",
            "progress",
            "failure",
            "exception",
            "job",
            "event",
            "letter",
            "reason",
            "unread",
            "outbox");

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Ward ward;
    private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

    /** @param isOpen whether the methods accept what they get */
    public RunningClinic(Path home, int count, boolean isOpen, List<String> arguments, Object... beans) {
        this.ward = new Ward(isOpen);
        Stream<String> common = Stream.of(
                "--spring.application.name=clinic",
                "--spring.main.banner-mode=off",
                "--spring.data.jpa.repositories.enabled=false",
                "--HOME=" + home,
                "--inlay.isolated=false",
                "--inlay.host-address=127.0.0.1",
                "--inlay.outbox.create-tables=true",
                "--inlay.background.keep-alive=false",
                "--inlay.background.context.mdc=tenant");
        String[] all = Stream.concat(common, arguments.stream()).toArray(String[]::new);
        for (int i = 0; i < count; i++) {
            replicas.add(new SpringApplicationBuilder(Clinic.class)
                    .web(WebApplicationType.NONE)
                    .registerShutdownHook(false)
                    .initializers(context -> Stream.concat(Stream.of(ward), Stream.of(beans))
                            .forEach(bean -> context.getBeanFactory()
                                    .registerSingleton(bean.getClass().getName(), bean)))
                    .run(all));
        }
    }

    <T> T bean(Class<T> type) {
        return replicas.getLast().getBean(type);
    }

    /** What the methods have got. */
    public Set<String> received() {
        return ward.received();
    }

    Patient patient() {
        return bean(ActorClient.class).proxy(Patient.class, "ann");
    }

    /** Returns the rows that the outbox had before their commit, because its relay deletes them. */
    List<Map<String, Object>> leavePayloads() {
        BlockingJobClient jobs = bean(BlockingJobClient.class);
        BlockingPublishClient events = bean(BlockingPublishClient.class);
        BlockingWorkflowClient workflows = bean(BlockingWorkflowClient.class);
        bean(BlockingStateClient.class).save("chart", Map.of("note", "secret-of-state"));
        patient().admit("secret-of-actor", "secret-of-reminder");
        jobs.schedule("recall", JobOptions.after(Duration.ofDays(1)), "secret-of-job");
        jobs.enqueue(Reception.class, desk -> desk.register("secret-of-history"));
        jobs.enqueue(
                Reception.class,
                desk -> desk.bill("secret-of-failure"),
                TaskOptions.now().withKey("ann"));
        events.publish("pubsub", "arrivals", "secret-of-event");
        events.publish("pubsub", "complaints", "secret-of-letter");
        events.publish("pubsub", "rooms", "secret-of-unread");
        List<Map<String, Object>> outbox = bean(TransactionTemplate.class).execute(_ -> {
            try (var _ = MDC.putCloseable("tenant", "secret-of-context")) {
                jobs.enqueue(
                        Reception.class,
                        desk -> desk.invite("secret-of-task"),
                        TaskOptions.after(Duration.ofDays(1)).withKey("ann"));
            }
            events.publish("pubsub", "arrivals", "secret-of-outbox");
            workflows.start(Treatment.class, "ann", treatment -> treatment.run("secret-of-input"));
            workflows.signal(Treatment.class, "ann", treatment -> treatment.note("secret-of-signal"));
            return bean(JdbcTemplate.class).queryForList("select * from inlay_outbox");
        });
        eventually(() -> {
            assertThat(bean(JdbcTemplate.class).queryForList("select id from inlay_outbox"))
                    .isEmpty();
            assertThat(workflows.query(Treatment.class, "ann", Treatment::notes))
                    .isEqualTo(2);
            assertThat(tasks(TaskState.FAILED, "")).hasSize(1);
            assertThat(tasks(TaskState.SUCCEEDED, "")).hasSize(1);
            assertThat(deadLetters("complaints")).hasSize(1);
            assertThat(deadLetters("rooms")).hasSize(1);
        });
        return requireNonNull(outbox);
    }

    /** Enqueues a task and publishes an event for each payload. */
    public void send(List<String> tasks, List<String> events) {
        tasks.forEach(text -> bean(BlockingJobClient.class).enqueue(Reception.class, desk -> desk.bill(text)));
        events.forEach(text -> bean(BlockingPublishClient.class).publish("pubsub", "arrivals", text));
    }

    /** Reads each payload through the API that a user or the dashboard has for it, and lets all waiting work run. */
    public void assertAllPayloadsAreWhole() {
        BlockingJobClient jobs = bean(BlockingJobClient.class);
        InlayRuntime runtime = bean(InlayRuntime.class);
        assertThat(bean(BlockingStateClient.class).get("chart", Map.class)).contains(Map.of("note", "secret-of-state"));
        assertThat(patient().diagnosis()).isEqualTo("secret-of-actor");
        assertThat(requireNonNull(jobs.get("recall")).data(String.class)).isEqualTo("secret-of-job");
        assertHistoryIsWhole(jobs);
        assertThat(deadLetters("complaints")).singleElement().satisfies(letter -> {
            assertThat(new String(letter.data(), UTF_8)).contains("secret-of-letter");
            assertThat(letter.metadata().get(DeadLetterMetadata.REASON)).contains("secret-of-reason");
        });
        assertThat(deadLetters("rooms"))
                .singleElement()
                .satisfies(
                        letter -> assertThat(new String(letter.data(), UTF_8)).contains("secret-of-unread"));

        assertThat(jobs.runNow("recall")).isTrue();
        assertThat(jobs.runNow(
                        tasks(TaskState.SCHEDULED, "secret-of-task").getFirst().name()))
                .isTrue();
        assertThat(runtime.client(FailedTriggers.class).retry(null).block(LIMIT))
                .isOne();
        runtime.client(RawTopicClient.class).replay("pubsub", "complaints").block(LIMIT);
        BlockingWorkflowClient workflows = bean(BlockingWorkflowClient.class);
        workflows.signal(Treatment.class, "ann", treatment -> treatment.note("discharged"));
        assertThat(workflows.result("ann", String.class))
                .isEqualTo("secret-of-input discharged secret-of-result secret-of-signal");
        eventually(() -> assertThat(ward.received())
                .filteredOn(payload -> payload.startsWith("secret-of-"))
                .map(payload -> payload.replace("secret-of-", ""))
                .containsExactlyInAnyOrder(
                        "reminder", "task", "context", "failure", "job", "event", "letter", "outbox"));
    }

    private void assertHistoryIsWhole(BlockingJobClient jobs) {
        assertThat(tasks(TaskState.FAILED, "secret-of-exception"))
                .singleElement()
                .satisfies(task -> {
                    assertThat(task.arguments()).isEqualTo("[\"secret-of-failure\"]");
                    assertThat(requireNonNull(task.failure()).stackTrace())
                            .contains("secret-of-exception", "Reception.bill");
                    assertThat(jobs.failedRuns(task.method(), 1).getFirst().failure())
                            .contains("secret-of-exception");
                });
        assertThat(requireNonNull(bean(InlayRuntime.class)
                                .client(FailedTriggers.class)
                                .list(1)
                                .block(LIMIT))
                        .triggers())
                .singleElement()
                .satisfies(trigger -> {
                    assertThat(trigger.reason()).contains("secret-of-exception");
                    assertThat(new String(trigger.data().value(), UTF_8)).isEqualTo("[\"secret-of-failure\"]");
                });
        assertThat(tasks(TaskState.SUCCEEDED, "secret-of-history"))
                .singleElement()
                .satisfies(task -> {
                    assertThat(task.arguments()).isEqualTo("[\"secret-of-history\"]");
                    JobRun run = jobs.runs(task.method(), 1).getFirst();
                    assertThat(run.log()).map(JobRun.LogLine::message).containsExactly("secret-of-log");
                    assertThat(requireNonNull(run.progress()).message()).isEqualTo("secret-of-progress");
                });
    }

    List<TaskInfo> tasks(TaskState state, String text) {
        return bean(BlockingJobClient.class)
                .search(TaskQuery.inState(state).withText(text))
                .tasks();
    }

    private List<BrokerMessage> deadLetters(String topic) {
        return requireNonNull(bean(InlayRuntime.class)
                .client(RawTopicClient.class)
                .deadLetters("pubsub", topic, 10)
                .block(LIMIT));
    }

    public static void eventually(Runnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInSameThread().untilAsserted(assertion::run);
    }

    @Override
    public void close() {
        replicas.forEach(ConfigurableApplicationContext::close);
    }
}
