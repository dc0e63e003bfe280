package dev.inlay.background;

import static dev.inlay.background.CrashRemains.uuid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.call.HintStore;
import dev.inlay.internal.call.MethodLimits;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.internal.trigger.TaskNames;
import dev.inlay.scheduler.FailedTriggers;
import dev.inlay.spring.internal.call.BackgroundMethods;
import dev.inlay.spring.internal.workflow.ActivityTransactions;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.internal.LazyWorkflows;
import dev.inlay.workflow.internal.typed.ExactlyOnce;
import dev.inlay.workflow.internal.typed.SideStore;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.BaggageInScope;
import io.micrometer.tracing.Tracer;
import jakarta.validation.ConstraintViolationException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.AuthenticationException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.ThrowingConsumer;
import reactor.core.publisher.Mono;

/** What holds for every kind of background method. */
@SuppressWarnings("NullAway.Init")
class BackgroundContractTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int CONCURRENCY = 6;

    /** Has the original defaults, apart from those for advice. */
    private static ConfigurableApplicationContext released;

    /** Has the latest defaults, tenants and a stored context, and has crashed twice. */
    private static ConfigurableApplicationContext latest;

    private final CountDownLatch end = new CountDownLatch(1);

    @BeforeAll
    static void start(@TempDir Path home) {
        released = Office.start(home.resolve("released"), "inlay.background.spring-advice=true");
        latest = Office.start(
                home.resolve("latest"),
                "tenants=true",
                "inlay.defaults=2",
                "inlay.background.concurrency=" + CONCURRENCY,
                "inlay.background.context.mdc=request",
                "inlay.background.context.baggage=plan",
                "inlay.background.context.thread-locals=tenant");
        long earlier = Instant.now().getEpochSecond() - 60;
        crashes()
                .write("processes", ("a=" + earlier + "&b=" + earlier).getBytes(StandardCharsets.UTF_8))
                .block(LIMIT);
    }

    @AfterAll
    static void stop() {
        released.close();
        latest.close();
        until(() -> keepAliveThreads() == 0);
    }

    @AfterEach
    void endWork() {
        end.countDown();
        Office.TENANT.remove();
        MDC.clear();
    }

    private static HintStore crashes() {
        return SideStore.of(
                latest.getBean(InlayRuntime.class).client(LazyWorkflows.class).context(), "crashes", CrashGuard.MEMORY);
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).until(condition);
    }

    private static Script submit(Kind kind, BeanFactory app, String method, ThrowingConsumer<Script> code) {
        Script script = new Script(code);
        kind.submit(app, method, script.id);
        return script;
    }

    private static List<Script> submit(
            int count, Kind kind, BeanFactory app, String method, ThrowingConsumer<Script> code) {
        return Stream.generate(() -> submit(kind, app, method, code))
                .limit(count)
                .toList();
    }

    private static void awaitReturn(Script script) {
        assertThat(script.returned).succeedsWithin(LIMIT);
    }

    private static void note(BeanFactory app, Script script) {
        app.getBean(JdbcTemplate.class).update("INSERT INTO notes VALUES (?)", script.id);
    }

    private static int notes(BeanFactory app, Script script) {
        return app.getBean(JdbcTemplate.class)
                .queryForList("SELECT id FROM notes WHERE id = ?", script.id)
                .size();
    }

    private static long keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("inlay-keep-alive") && !thread.isDaemon())
                .count();
    }

    @Test
    void only_the_latest_defaults_and_tasks_keep_an_application_without_a_web_server_alive(@TempDir Path home) {
        assertThat(keepAliveThreads()).isEqualTo(2);
        try (ConfigurableApplicationContext ignored = Office.start(home, "tasks=false")) {
            assertThat(keepAliveThreads()).isEqualTo(2);
        }
        try (ConfigurableApplicationContext ignored = Office.start(home, "tasks=false", "inlay.defaults=2")) {
            assertThat(keepAliveThreads()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void transactional_methods_leave_connections_to_requests_and_to_other_methods(Kind kind) {
        checkBurst(kind, "transactional");
    }

    @ParameterizedTest
    @EnumSource
    void transactions_that_begin_in_a_service_leave_them_too(Kind kind) {
        checkBurst(kind, "plain");
    }

    private void checkBurst(Kind kind, String method) {
        AtomicInteger open = new AtomicInteger();
        ThrowingConsumer<TransactionStatus> service = status -> {
            open.incrementAndGet();
            end.await();
        };
        List<Script> burst = submit(12, kind, released, method, script -> released.getBean(TransactionTemplate.class)
                .executeWithoutResult(service));
        until(() -> open.get() >= Office.POOL_SIZE - 2);

        Script other = submit(kind, released, "retried", script -> note(released, script));
        awaitReturn(other);

        assertThat(notes(released, other)).isOne();
        assertThat(open).hasValue(Office.POOL_SIZE - 2);
        end.countDown();
        burst.forEach(BackgroundContractTests::awaitReturn);
        assertThat(burst).allMatch(script -> script.runs.get() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void a_method_at_its_limit_holds_up_no_other(Kind kind) {
        AtomicInteger running = new AtomicInteger();
        List<Script> burst = submit(2 * CONCURRENCY, kind, latest, "plain", script -> {
            running.incrementAndGet();
            end.await();
        });
        until(() -> running.get() >= CONCURRENCY);

        awaitReturn(submit(kind, latest, "transactional", script -> {}));

        assertThat(running).hasValue(CONCURRENCY);
        end.countDown();
        burst.forEach(BackgroundContractTests::awaitReturn);
    }

    /** No release has tasks, so they always have the limit. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TASK")
    void calls_of_a_released_program_can_wait_for_each_other(Kind kind) {
        CyclicBarrier all = new CyclicBarrier(MethodLimits.RECOMMENDED + 1);

        submit(all.getParties(), kind, released, "plain", script -> all.await())
                .forEach(BackgroundContractTests::awaitReturn);
    }

    @ParameterizedTest
    @EnumSource
    void work_that_has_all_places_can_await_workflows(Kind kind) {
        CyclicBarrier all = new CyclicBarrier(CONCURRENCY);
        BlockingWorkflowClient workflows = latest.getBean(WorkflowClient.class).blocking();

        submit(CONCURRENCY, kind, latest, "plain", script -> {
                    all.await();
                    String inner = new Script(nothing -> {}).id;
                    workflows.result(
                            workflows.start(Office.Errand.class, inner, errand -> errand.run("plain", inner)),
                            Void.class);
                })
                .forEach(BackgroundContractTests::awaitReturn);
    }

    /** All at once, because the retry of a reminder takes seconds. */
    @Test
    void a_failure_is_retried_however_the_method_reports_it() {
        Map<String, Script> scripts = new HashMap<>();
        for (Kind kind : Kind.values()) {
            for (String method : List.of("plain", "async", "asyncFuture", "future", "mono", "flux")) {
                if (kind.has(method)) {
                    scripts.put(kind + " " + method, submit(kind, released, method, Script::failOnce));
                }
            }
        }

        scripts.forEach((name, script) ->
                await(name).pollDelay(Duration.ZERO).atMost(LIMIT).until(() -> script.runs.get() == 2));
    }

    @ParameterizedTest
    @EnumSource
    void an_async_method_runs_on_its_executor_in_its_transaction(Kind kind) {
        CompletableFuture<String> seen = new CompletableFuture<>();

        submit(
                kind,
                released,
                "async",
                script -> seen.complete(Thread.currentThread().getName() + " "
                        + TransactionSynchronizationManager.isActualTransactionActive()));

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("mail-1 true");
    }

    @Test
    void a_stopped_job_that_ignores_its_interrupt_commits_nothing() {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        Script deaf = submit(Kind.JOB, released, "transactional", script -> {
            note(released, script);
            written.complete(true);
            stopped.join();
        });
        assertThat(written).succeedsWithin(LIMIT);

        released.getBean(JobClient.class).blocking().cancel("transactional-" + deaf.id);
        stopped.complete(true);

        assertThat(deaf.failure).succeedsWithin(LIMIT).isInstanceOf(CancellationException.class);
        assertThat(notes(released, deaf)).isZero();
    }

    @Test
    void a_direct_call_of_an_async_method_still_returns_at_once() {
        Script script = new Script(waiting -> end.await(LIMIT.toSeconds(), TimeUnit.SECONDS));

        released.getBean(Office.Desk.class).async(script.id);

        assertThat(script.returned).isNotDone();
        end.countDown();
        awaitReturn(script);
    }

    @ParameterizedTest
    @EnumSource
    void each_retry_of_spring_has_its_own_transaction(Kind kind) {
        Script retried = submit(kind, released, "retried", script -> {
            note(released, script);
            script.failOnce();
        });

        awaitReturn(retried);
        assertThat(retried.failure).isNotDone();
        assertThat(retried.runs).hasValue(2);
        assertThat(notes(released, retried)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void a_cached_result_replaces_the_call(Kind kind) {
        Script script = new Script(nothing -> {});
        assertThat(released.getBean(Office.Desk.class).cached(script.id)).isEqualTo(script.id);

        kind.submit(released, "cached", script.id);

        until(() -> script.calls.get() == 2);
        assertThat(script.runs).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource
    void authorization_and_validation_apply(Kind kind) {
        assertThat(submit(kind, released, "secured", script -> {}).failure)
                .succeedsWithin(LIMIT)
                .isInstanceOf(AuthenticationException.class);
        assertThat(submit(kind, released, "validated", script -> {}).failure)
                .succeedsWithin(LIMIT)
                .isInstanceOf(ConstraintViolationException.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_transactional_method_can_choose_its_tenant(Kind kind) {
        Script routed = submit(kind, latest, "transactional", script -> {
            Office.TENANT.set("north");
            note(latest, script);
            Office.TENANT.remove();
        });

        awaitReturn(routed);
        assertThat(notes(latest, routed)).isZero();
        Office.TENANT.set("north");
        assertThat(notes(latest, routed)).isOne();
    }

    @Test
    void an_activity_commits_once_for_a_tenant_that_has_the_table() {
        ExactlyOnce once = Objects.requireNonNull(latest.getBean(ActivityTransactions.class)
                .of(Office.Desk.class, ClassUtils.getMethod(Work.class, "transactional", String.class)));
        Script script = new Script(running -> note(latest, running));
        Mono<String> code = Mono.fromCallable(() -> {
            Script.run(script.id);
            return script.runs.toString();
        });
        Office.TENANT.set("south");
        latest.getBean(JdbcTemplate.class)
                .execute(
                        "CREATE TABLE inlay_activities (app VARCHAR, id VARCHAR, task INT, done INT, result VARBINARY, changed_at BIGINT, PRIMARY KEY (app, id))");

        assertThat(once.run(script.id, 1, null, code).block(LIMIT)).isEqualTo("1");
        assertThat(once.run(script.id, 2, null, code).block(LIMIT)).isEqualTo("1");

        assertThat(notes(latest, script)).isOne();
    }

    /** The events of a binding come from other systems. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BINDING")
    void work_has_the_named_context_of_its_creator_and_no_other(Kind kind) {
        Office.TENANT.set("n&rth=\u00f6");
        MDC.put("request", "7");
        MDC.put("user", "ann");

        for (String method : List.of("plain", "async", "mono")) {
            assertThat(contextIn(kind, latest, method))
                    .as(method)
                    .succeedsWithin(LIMIT)
                    .isEqualTo("n&rth=\u00f6 7 null gold");
        }
        assertThat(contextIn(kind, released, "plain"))
                .succeedsWithin(LIMIT)
                .asString()
                .startsWith("null null null");
        Office.TENANT.remove();
        MDC.clear();
        assertThat(contextIn(kind, latest, "async")).succeedsWithin(LIMIT).isEqualTo("null null null gold");
    }

    private static CompletableFuture<String> contextIn(Kind kind, BeanFactory app, String method) {
        CompletableFuture<String> seen = new CompletableFuture<>();
        Tracer tracer = app.getBean(Tracer.class);
        Observation.createNotStarted("request", app.getBean(ObservationRegistry.class))
                .observe(() -> {
                    try (BaggageInScope ignored = tracer.createBaggageInScope("plan", "gold")) {
                        submit(
                                kind,
                                app,
                                method,
                                script -> seen.complete(
                                        Office.TENANT.get() + " " + MDC.get("request") + " " + MDC.get("user") + " "
                                                + tracer.getAllBaggage().get("plan")));
                    }
                });
        return seen;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BINDING")
    void a_context_that_is_too_large_is_refused(Kind kind) {
        MDC.put("request", "x".repeat(3000));

        assertThatThrownBy(() -> submit(kind, latest, "plain", script -> {}))
                .hasMessageContaining("inlay.background.context.max-size")
                .hasMessageNotContaining("xxx");
    }

    @Test
    void the_task_of_an_actor_runs_after_its_commit_and_not_after_a_failed_call() {
        BlockingJobClient jobs = latest.getBean(JobClient.class).blocking();
        CompletableFuture<String> tenant = new CompletableFuture<>();
        Script lost = new Script(script -> {});
        Script kept = new Script(script -> tenant.complete(Office.TENANT.get()));
        ActorKey clerk = new ActorKey(
                "Clerk",
                new Script(call -> {
                            call.failOnce();
                            assertNoTask(jobs, kept);
                        })
                        .id);
        ActorClient actors = latest.getBean(ActorClient.class);
        Office.TENANT.set("north");

        assertThatThrownBy(() -> actors.blocking().invoke(clerk, "delegate", lost.id, String.class))
                .hasMessageContaining("not yet");
        actors.blocking().invoke(clerk, "delegate", kept.id, String.class);

        assertThat(tenant).succeedsWithin(LIMIT).isEqualTo("north");
        assertNoTask(jobs, lost);
    }

    private static void assertNoTask(BlockingJobClient jobs, Script script) {
        assertThat(jobs.get(TaskNames.of("Tasks.plain", script.id))).isNull();
        assertThat(script.runs).hasValue(0);
    }

    /** Only a late trigger can be a repetition. */
    @ParameterizedTest
    @EnumSource(names = {"JOB", "TASK"})
    void a_job_that_has_ended_processes_is_a_failed_trigger_and_other_work_runs(Kind kind) {
        BlockingJobClient jobs = latest.getBean(JobClient.class).blocking();
        Script poison = new Script(script -> {});
        String name = kind == Kind.JOB ? "plain-" + poison.id : TaskNames.of("Tasks.plain", poison.id);
        Instant due = Instant.now().minusSeconds(60);
        String method = kind == Kind.JOB ? "plain-*" : "Tasks.plain";
        jobs.pause(method);
        if (kind == Kind.JOB) {
            jobs.schedule(name, JobOptions.at(due), poison.id);
        } else {
            jobs.enqueue(
                    Tasks.class,
                    tasks -> tasks.plain(poison.id),
                    TaskOptions.at(due).withKey(poison.id));
        }
        new CrashRemains(latest).ofJob(kind == Kind.JOB ? "Desk.plain" : "Tasks.plain", name);

        jobs.resume(method);

        until(() -> jobs.get(name) == null);
        awaitReturn(submit(kind, latest, "plain", script -> {}));
        assertThat(poison.runs).hasValue(0);
        FailedTriggers failed = latest.getBean(InlayRuntime.class).client(FailedTriggers.class);
        assertThat(Objects.requireNonNull(failed.list(100).block(LIMIT)).triggers())
                .filteredOn(trigger -> trigger.key().name().equals(name))
                .singleElement()
                .satisfies(trigger -> {
                    assertThat(trigger.reason()).contains("5 processes have ended");
                    assertThat(trigger.attempts()).isOne();
                    assertThat(failed.retry(trigger.id()).block(LIMIT)).isOne();
                });
        awaitReturn(poison);
    }

    @Test
    void an_activity_that_has_ended_processes_is_set_aside_and_other_work_runs() throws IOException {
        CompletableFuture<String> workflow = new CompletableFuture<>();
        Script poison = submit(Kind.ACTIVITY, released, "plain", script -> {
            workflow.complete(ActivityContext.current().workflowId());
            end.await();
        });
        assertThat(workflow).succeedsWithin(LIMIT);

        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(log);
        try {
            new CrashRemains(latest).ofActivity(released, workflow.join());
            until(() -> log.list.stream()
                    .anyMatch(line -> line.getFormattedMessage().contains("instances have ended 5 times")));
        } finally {
            root.detachAppender(log);
        }

        awaitReturn(submit(Kind.ACTIVITY, latest, "plain", script -> {}));
        assertThat(poison.runs).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"REMINDER", "LISTENER", "BINDING"})
    void work_that_has_ended_processes_is_set_aside_and_other_work_runs(Kind kind) {
        Script poison = new Script(script -> {});
        String key = uuid(
                switch (kind) {
                    case REMINDER -> "Clerk.plain/" + poison.id;
                    case LISTENER -> "Desk.plain/office/" + poison.id;
                    default -> "Desk.plain/" + uuid(poison.id);
                });
        crashes().write(key, "crashes=4".getBytes(StandardCharsets.UTF_8)).block(LIMIT);

        kind.submit(latest, "plain", poison.id);

        until(() -> new String(Objects.requireNonNull(crashes().read(key).block(LIMIT)), StandardCharsets.UTF_8)
                .contains("notBefore="));
        awaitReturn(submit(kind, latest, "plain", script -> {}));
        assertThat(poison.runs).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"hidden, is private", "fixed, is final", "shared, no proxy applies its @Transactional"})
    void a_method_that_its_proxy_cannot_intercept_is_refused_with_the_latest_defaults(String name, String problem)
            throws NoSuchMethodException {
        Class<?> proxy = new ProxyFactory(new Unreachable()).getProxy().getClass();
        Method method = Unreachable.class.getDeclaredMethod(name);

        BackgroundMethods.of(released).check(proxy, method, false, IllegalStateException::new);
        assertThatThrownBy(() -> BackgroundMethods.of(latest).check(proxy, method, false, IllegalStateException::new))
                .hasMessageContaining(problem);
    }

    static class Unreachable {
        private void hidden() {}

        final void fixed() {
            hidden();
        }

        @Transactional
        static void shared() {}
    }
}
