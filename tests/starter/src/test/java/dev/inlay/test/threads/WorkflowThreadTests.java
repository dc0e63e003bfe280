package dev.inlay.test.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowFailure;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;

/** Timeouts, blocked code and traces. The threads are virtual ones. */
@Timeout(120)
class WorkflowThreadTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Map<String, CompletableFuture<Void>> INTERRUPTS = new ConcurrentHashMap<>();

    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    /** Stands for that of an executable jar. */
    private static final ClassLoader LOADER =
            new ClassLoader("application", WorkflowThreadTests.class.getClassLoader()) {};

    private static ConfigurableApplicationContext application;
    private static WorkflowClient client;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @BeforeAll
    static void start() {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(LOADER);
        try {
            startApplication();
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    private static void startApplication() {
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=threads",
                        "inlay.isolated=true",
                        "spring.threads.virtual.enabled=true",
                        "management.tracing.sampling.probability=1",
                        "management.zipkin.tracing.export.enabled=false",
                        "management.tracing.export.zipkin.enabled=false")
                .run();
        client = application.getBean(WorkflowClient.class);
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static CompletableFuture<Void> interrupt(String name) {
        return INTERRUPTS.computeIfAbsent(name, absent -> new CompletableFuture<>());
    }

    private static String block(String name) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            interrupt(name).complete(null);
        }
        return "too late";
    }

    private static String surroundings() {
        return Thread.currentThread().getContextClassLoader().getName() + " " + USER.get();
    }

    @Activities
    static class Work {

        public String inherited() {
            return surroundings();
        }

        /** A first attempt can time out before it has a thread. */
        @Activity(attempts = Activity.UNLIMITED, timeout = "100ms", backoff = "10ms")
        public String slowAtFirst() {
            return interrupt("timeout").isDone() ? "again" : block("timeout");
        }

        public String logged() {
            return MDC.get("traceId") + " " + MDC.get("workflowId");
        }

        @Activity(attempts = 1, heartbeatTimeout = "100ms")
        public String silent() {
            return block("heartbeat");
        }
    }

    @Workflow
    static class Job {

        private final Work work;

        Job(Work work) {
            this.work = work;
        }

        @Run
        public String run(String kind) {
            return switch (kind) {
                case "timeout" -> work.slowAtFirst();
                case "heartbeat" -> work.silent();
                case "inherited" -> surroundings() + ", " + work.inherited();
                case "traced" -> work.logged();
                default -> kind;
            };
        }
    }

    @Workflow
    static class Blocking {

        @Run
        public void run(String id) {
            block(id);
        }
    }

    @Test
    void theRegistryOfTheApplicationCountsWorkflowsWithoutTheApi() {
        MeterRegistry meters = application.getBean(MeterRegistry.class);
        Counter completed = meters.counter("inlay.workflow.ended", "workflow.name", "Job", "status", "completed");
        double before = completed.count();

        client.blocking().start(Job.class, "counted", job -> job.run("counted"));

        await().atMost(LIMIT).until(() -> completed.count() > before);
    }

    @Test
    void codeHasTheClassLoaderOfTheApplicationAndNoValueOfACaller() {
        USER.set("ann");
        try {
            assertThat(result("inherited")).isEqualTo("application null, application null");
        } finally {
            USER.remove();
        }
    }

    private String result(String kind) {
        return client.blocking().result(client.blocking().start(Job.class, kind, job -> job.run(kind)), String.class);
    }

    @Test
    void anAttemptThatTimesOutIsInterruptedAndRetried() {
        assertThat(result("timeout")).isEqualTo("again");
    }

    @Test
    void anActivityIsInTheTraceOfItsStart() {
        Observation request = Observation.createNotStarted("request", application.getBean(ObservationRegistry.class));

        request.observe(() -> {
            String traceId = MDC.get("traceId");
            assertThat(traceId).isNotEmpty();
            assertThat(result("traced")).isEqualTo(traceId + " traced");
        });
    }

    @Test
    void anAttemptWithoutHeartbeatsFails() {
        assertThatExceptionOfType(WorkflowFailure.class)
                .isThrownBy(() -> result("heartbeat"))
                .withMessageContaining("has not sent a heartbeat for 100ms")
                .matches(failure -> failure.is(TimeoutException.class));
    }

    @Test
    void codeThatBlocksHoldsUpNoOtherWorkflowAndGivesItsThreadBackWhenItIsTerminated() {
        List<String> ids =
                IntStream.range(0, 70).mapToObj(number -> "blocked" + number).toList();
        // At once, because each start waits a second for the first step.
        Flux.fromIterable(ids)
                .flatMap(id -> client.start(Blocking.class, id, workflow -> workflow.run(id)))
                .blockLast(LIMIT);

        assertThat(result("other")).isEqualTo("other");

        ids.forEach(client.blocking()::terminate);
        assertThat(interrupt("blocked0")).succeedsWithin(LIMIT);
    }
}
