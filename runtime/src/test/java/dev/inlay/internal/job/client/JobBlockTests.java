package dev.inlay.internal.job.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.job.store.local.JobStores;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A whole runtime that keeps the jobs itself, with an application. */
class JobBlockTests implements AppChannel {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** The time of the last step is exceeded a little, so that tasks run that are due then. */
    private static final Duration MOMENT = Duration.ofMillis(1);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ManagedRuntime runtime = runtime(ServiceAddresses.LOCAL);
    private final JobClient jobs = runtime.client(JobClient.class);
    private final List<String> requests = new ArrayList<>();
    private int status = 200;
    private boolean reportsRoutes;
    private MessageHeaders responseHeaders = MessageHeaders.empty();

    @Test
    void a_daily_job_keeps_the_failure_of_each_day() {
        status = 404;
        startApplication();
        jobs.schedule("report", JobOptions.every(Duration.ofDays(1))).block();

        advance(Duration.ofHours(73));

        assertThat(runtime.client(FailedTriggers.class).list(1).block()).returns(3, FailedTriggers.Page::total);
    }

    private ManagedRuntime runtime(ServiceAddresses scheduler) {
        return JobStores.withStore(
                        new RuntimeBuilder(RuntimeOptions.of("orders").withHostAddress("127.0.0.1")))
                .time(TimeSource.of(clock))
                .scheduler(scheduler)
                .meters(meters)
                .build();
    }

    @BeforeEach
    void start() {
        runtime.start().block(LIMIT);
    }

    @AfterEach
    void stop() {
        runtime.stop().block(LIMIT);
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        if (request.verb().equals("GET")) {
            // The runtime asks for the settings of other building blocks.
            return Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()));
        }
        return request.body().toBytes(1000).map(body -> {
            requests.add(request.verb() + " " + request.pathAndQuery() + " " + request.contentType() + " "
                    + new String(body, StandardCharsets.UTF_8));
            return new InvokeResponse(status, responseHeaders, MessageBody.empty());
        });
    }

    @Override
    public boolean reportsRoutes() {
        return reportsRoutes;
    }

    private void startApplication() {
        runtime.serve(this).block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
    }

    private void advance(Duration duration) {
        clock.advanceTimeBy(duration.plus(MOMENT));
    }

    @Test
    void aDueJobCallsTheApplicationWithItsData() {
        startApplication();
        jobs.schedule("invoice 1", JobOptions.after(Duration.ofSeconds(10)), Map.of("id", 1))
                .block();
        jobs.schedule("tick", JobOptions.every(Duration.ofSeconds(15)).withRepeats(2))
                .block();

        advance(Duration.ofMinutes(5));

        assertThat(requests)
                .containsExactly(
                        "POST /job/invoice%201 application/json {\"id\":1}",
                        "POST /job/tick application/json ", "POST /job/tick application/json ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void status_404_makes_a_failed_trigger_without_a_retry(boolean isFromRoute) {
        reportsRoutes = isFromRoute;
        responseHeaders = isFromRoute ? MessageHeaders.of(RouteHeader.NAME, RouteHeader.VALUE) : MessageHeaders.empty();
        status = 404;
        startApplication();
        jobs.schedule("gone", JobOptions.after(Duration.ofSeconds(1))).block();

        advance(Duration.ofHours(2));

        assertThat(requests).hasSize(1);
        assertThat(jobs.blocking().get("gone")).isNull();
        assertThat(runtime.client(FailedTriggers.class).list(1).block()).returns(1, FailedTriggers.Page::total);
    }

    @Test
    void aJobWithoutAHandlerWaitsForOneAndUsesUpNoAttempts() {
        reportsRoutes = true;
        startApplication();
        status = 404;
        jobs.schedule("added", JobOptions.after(Duration.ofSeconds(1))).block();
        advance(Duration.ofMinutes(59));
        requests.clear();
        status = 200;

        advance(Duration.ofMinutes(5));

        assertThat(requests).hasSize(1);
        assertThat(jobs.blocking().get("added")).isNull();
    }

    @Test
    void aJobThatFindsNoHandlerWithinAnHourFails() {
        reportsRoutes = true;
        startApplication();
        status = 404;
        jobs.schedule("unknown", JobOptions.after(Duration.ofSeconds(1))).block();

        try (LogLines log = new LogLines("dev.inlay.internal")) {
            advance(Duration.ofMinutes(61));

            assertThat(log.at(Level.ERROR))
                    .singleElement()
                    .asString()
                    .startsWith("Job 'unknown' has failed in its last attempt")
                    .endsWith(
                            "no method or route for this job (cure: a method with @Job(\"unknown\"), or a handler for POST /job/unknown)");
        }
        assertThat(jobs.blocking().get("unknown")).isNull();
    }

    @Test
    void aHandlerInThisProcessGetsTheDataInsteadOfTheApplication() {
        List<Integer> received = new ArrayList<>();
        jobs.<List<Integer>>handle("sum", new TypeRef<>() {}, numbers -> {
            received.addAll(numbers == null ? List.of() : numbers);
            return Mono.empty();
        });
        startApplication();
        jobs.schedule("sum", JobOptions.after(Duration.ofSeconds(1)), List.of(1, 2, 3))
                .block();

        advance(Duration.ofSeconds(1));

        assertThat(received).containsExactly(1, 2, 3);
        assertThat(requests).isEmpty();
    }

    @Test
    void anErrorOfTheApplicationIsRepeated() {
        startApplication();
        status = 500;
        jobs.schedule("failing", JobOptions.after(Duration.ofSeconds(1))).block();
        advance(Duration.ofSeconds(10));
        assertThat(requests).hasSize(4);
    }

    @Test
    void aJobThatHasRunFor30SecondsIsLoggedOnce() {
        jobs.<String>handle(
                "hung",
                new TypeRef<>() {},
                data -> Mono.delay(Duration.ofMinutes(5), clock).then());
        jobs.<String>handle(
                "slow",
                new TypeRef<>() {},
                data -> Mono.delay(Duration.ofSeconds(29), clock).then());
        startApplication();
        jobs.schedule("hung", JobOptions.after(Duration.ofSeconds(1))).block();
        jobs.schedule("slow", JobOptions.after(Duration.ofSeconds(1))).block();

        try (LogLines log = new LogLines("dev.inlay.internal")) {
            advance(Duration.ofSeconds(30));
            List<String> early = stuck(log);
            advance(Duration.ofSeconds(1));
            List<String> due = stuck(log);
            advance(Duration.ofMinutes(10));

            assertThat(early).isEmpty();
            assertThat(due).singleElement().asString().startsWith("Job 'hung' is stuck: it has run for 30 s");
            assertThat(stuck(log)).isEqualTo(due);
        }
    }

    private static List<String> stuck(LogLines log) {
        return log.at(Level.WARN).stream()
                .filter(line -> line.contains("is stuck"))
                .toList();
    }

    @Test
    void aTriggerWhoseAttemptsAreUsedUpIsLoggedAndCountedOnce() {
        startApplication();
        status = 500;
        jobs.schedule("failing", JobOptions.after(Duration.ofSeconds(1))).block();

        try (LogLines log = new LogLines("dev.inlay.internal")) {
            advance(Duration.ofSeconds(10));

            assertThat(log.at(Level.ERROR))
                    .filteredOn(line -> line.startsWith("Job 'failing' has failed in its last attempt"))
                    .singleElement()
                    .asString()
                    .endsWith("status 500");
        }
        assertThat(meters.get("inlay.triggers.failed")
                        .tag("kind", "job")
                        .counter()
                        .count())
                .isOne();
    }

    @Test
    void jobsWaitUntilTheApplicationIsReady() {
        jobs.schedule("job", JobOptions.after(Duration.ofSeconds(1))).block();
        advance(Duration.ofSeconds(10));
        assertThat(requests).isEmpty();

        startApplication();
        advance(Duration.ZERO);
        assertThat(requests).hasSize(1);
    }

    @Test
    void aScheduledJobCanBeReadAndDeleted() {
        JobOptions options = JobOptions.cron("TZ=Europe/Berlin 0 30 8 * * MON-FRI")
                .startingAt(Instant.parse("2030-01-01T00:00:00Z"))
                .until(Instant.parse("2031-01-01T00:00:00Z"));
        jobs.schedule("report", options, "daily").block();

        ScheduledJob job = jobs.blocking().get("report");
        assertThat(job).isNotNull();
        assertThat(job.options()).isEqualTo(options);
        assertThat(job.data(String.class)).isEqualTo("daily");
        assertThat(jobs.blocking().list()).extracting(ScheduledJob::name).containsExactly("report");

        jobs.blocking().delete("report");
        assertThat(jobs.blocking().get("report")).isNull();
    }

    @Test
    void aJobCanBeScheduledOnlyIfItIsNew() {
        JobOptions daily = JobOptions.cron("@daily");
        JobOptions hourly = JobOptions.cron("@hourly");

        assertThat(jobs.blocking().scheduleIfAbsent("report", daily, null)).isTrue();
        assertThat(jobs.blocking().scheduleIfAbsent("report", hourly, null)).isFalse();
        assertThat(jobs.get("report").map(ScheduledJob::options).block()).isEqualTo(daily);

        jobs.schedule("report", hourly).block();
        assertThat(jobs.get("report").map(ScheduledJob::options).block()).isEqualTo(hourly);
    }

    @Test
    void anInvalidJobIsRejectedWithTheReason() {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> jobs.schedule("job", JobOptions.cron("often")).block())
                .matches(error -> error.code() == JobError.SCHEDULE)
                .matches(error -> error.grpcStatus() == GrpcStatus.INVALID_ARGUMENT && error.httpStatus() == 400)
                .withMessageContaining("'often' is not a valid schedule");
    }

    @Test
    void withoutASchedulerCallsFailAndSaySo() {
        JobClient without = runtime(ServiceAddresses.NONE).client(JobClient.class);

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(
                        () -> without.schedule("job", JobOptions.cron("@daily")).block())
                .withMessage("could not schedule the job 'job': the runtime has no scheduler");
    }
}
