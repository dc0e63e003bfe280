package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.ApiServerFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.job.store.local.JobStores;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The routes for failed triggers, pauses and runs, with an application whose jobs fail. */
class FailedTriggerEndpointsTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final ManagedRuntime runtime = JobStores.withStore(
                    new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1")))
            .time(TimeSource.of(clock))
            .build();
    private final LoopResources loops = LoopResources.create("api", 1, true);
    private final HttpApiServer api = HttpApiServer.builder(runtime.api(() -> {}), ApiServerFixture.options(), loops)
            .build();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 500;

    @BeforeEach
    void failTwoJobs() {
        runtime.start()
                .then(runtime.serve(request -> {
                    requests.add(request.method());
                    int answer = request.verb().equals("GET") ? 404 : status;
                    return Mono.just(new InvokeResponse(answer, MessageHeaders.empty(), MessageBody.empty()));
                }))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .then(api.start())
                .block(LIMIT);
        JobClient jobs = runtime.client(JobClient.class);
        jobs.schedule("first", JobOptions.after(Duration.ofSeconds(1))).block(LIMIT);
        jobs.schedule("second", JobOptions.after(Duration.ofSeconds(10)), Map.of("id", 1))
                .block(LIMIT);
        clock.advanceTimeBy(Duration.ofMinutes(1));
        requests.clear();
        status = 200;
    }

    @AfterEach
    void stop() {
        api.stop(Duration.ZERO).then(runtime.stop()).block(LIMIT);
        loops.dispose();
    }

    private String send(HttpMethod verb, String rest) {
        return call(verb, "failed-triggers" + rest);
    }

    private String call(HttpMethod verb, String path) {
        return Objects.requireNonNull(HttpClient.newConnection()
                .remoteAddress(() -> api.addresses().get(0))
                .request(verb)
                .uri("/v1.0-alpha1/" + path)
                .responseContent()
                .aggregate()
                .asString()
                .defaultIfEmpty("")
                .block(LIMIT));
    }

    private String newestId() {
        return send(HttpMethod.GET, "").replaceFirst(".*?\"id\":\"(\\w+)\".*", "$1");
    }

    @Test
    void aSearchHasTheFailedJobsAndTheirNumber() {
        assertThat(call(HttpMethod.GET, "jobs/-/tasks?state=failed&text=second&stackTraces=false"))
                .isEqualTo("{\"tasks\":[{\"name\":\"second\",\"method\":\"(other)\",\"state\":\"FAILED\","
                        + "\"time\":\"1970-01-01T00:00:13Z\",\"failedAttempts\":4,\"arguments\":{\"id\":1},"
                        + "\"failedId\":\"" + newestId()
                        + "\",\"reason\":\"the application has responded with status 500\"}],"
                        + "\"complete\":true}");
        assertThat(call(HttpMethod.GET, "jobs/-/tasks?limit=1&arguments=false"))
                .contains("second", "nextPageToken")
                .doesNotContain("arguments");
        assertThat(call(HttpMethod.GET, "jobs/-/tasks/count"))
                .isEqualTo("{\"total\":2,\"methods\":{\"(other)\":2},\"complete\":true}");
        for (String query : List.of("state=gone", "limit=101", "arguments=no", "pageToken=AAAA", "method=%00")) {
            assertThat(call(HttpMethod.GET, "jobs/-/tasks?" + query)).contains("ERR_BAD_REQUEST", "expected");
        }
    }

    @Test
    void theBacklogsOfConcurrencyKeysNeedAMethod() {
        assertThat(call(HttpMethod.GET, "jobs/-/concurrency-keys?method=send&key=ann"))
                .isEqualTo("{\"keys\":[{\"key\":\"ann\",\"waiting\":0}],\"complete\":true}");
        for (String query : List.of("", "method=%00")) {
            assertThat(call(HttpMethod.GET, "jobs/-/concurrency-keys?" + query))
                    .contains("ERR_BAD_REQUEST", "expected");
        }
    }

    @Test
    void oneIsListedAndRetriedAndTheOthersAreDiscarded() {
        String id = newestId();
        assertThat(send(HttpMethod.GET, "?limit=1").replaceFirst("Bytes\":[1-9]\\d*", "Bytes\":N"))
                .isEqualTo("{\"total\":2,\"triggers\":[{\"id\":\"" + id + "\",\"name\":\"second\","
                        + "\"dueTime\":\"1970-01-01T00:00:10Z\",\"failedTime\":\"1970-01-01T00:00:13Z\",\"attempts\":4,"
                        + "\"reason\":\"the application has responded with status 500\",\"dataBytes\":N,"
                        + "\"data\":{\"id\":1}}]}");

        assertThat(send(HttpMethod.POST, "/" + id)).isEqualTo("{\"triggers\":1}");
        assertThat(send(HttpMethod.POST, "/" + id)).isEqualTo("{\"triggers\":0}");
        assertThat(send(HttpMethod.DELETE, "")).isEqualTo("{\"triggers\":1}");
        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(requests).containsExactly("job/second");
        assertThat(send(HttpMethod.GET, "")).isEqualTo("{\"total\":0,\"triggers\":[]}");
    }

    @Test
    void oneIsDiscardedAndTheOthersAreRetried() {
        assertThat(send(HttpMethod.DELETE, "/" + newestId())).isEqualTo("{\"triggers\":1}");
        assertThat(send(HttpMethod.POST, "")).isEqualTo("{\"triggers\":1}");
        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(requests).containsExactly("job/first");
    }

    @Test
    void theRunsOfAJobAreListedUpToALimit() {
        assertThat(call(HttpMethod.GET, "jobs/second/failed-runs?limit=1"))
                .containsOnlyOnce("\"job\":\"second\"")
                .contains("\"state\":\"FAILED\",\"attempt\":4", "\"startTime\":\"1970-01-01T00:00:13Z\"", "status 500");
        assertThat(call(HttpMethod.GET, "jobs/(other)/runs")).contains("\"first\"", "\"second\"");
        assertThat(call(HttpMethod.GET, "jobs/second/runs?limit=1001")).contains("ERR_BAD_REQUEST", "at most 1000");
        assertThat(call(HttpMethod.GET, "jobs/-/methods")).isEqualTo("{\"methods\":[]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "paused", "東京 *"})
    void aJobOfAnyNameIsPausedResumedRunAndCancelled(String name) {
        String job = "jobs/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        BlockingJobClient jobs = runtime.client(JobClient.class).blocking();
        assertThat(call(HttpMethod.POST, job + "/pause")).contains("could not pause the job", "no job or job method");
        jobs.schedule(name, JobOptions.after(Duration.ofDays(1)));
        assertThat(call(HttpMethod.GET, job)).contains("dueTime");
        assertThat(call(HttpMethod.GET, job.replace("jobs/", "jobs/-/search?prefix=")))
                .contains("SCHEDULED");

        assertThat(call(HttpMethod.POST, job + "/pause")).isEmpty();
        assertThat(jobs.paused()).containsExactly(name);
        assertThat(call(HttpMethod.GET, "jobs/-/paused")).matches("\\{\"paused\":\\[\".+\"]}");
        assertThat(call(HttpMethod.GET, job + "/status"))
                .endsWith("\"state\":\"PAUSED\",\"nextTime\":\"1970-01-02T00:01:00Z\",\"failedAttempts\":0}");
        assertThat(call(HttpMethod.POST, job + "/resume")).isEmpty();
        assertThat(call(HttpMethod.POST, job + "/run")).isEqualTo("{\"found\":true}");
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(requests).hasSize(1);

        jobs.schedule(name, JobOptions.after(Duration.ofDays(1)));
        assertThat(call(HttpMethod.POST, job + "/cancel")).isEqualTo("{\"found\":true}");
        assertThat(call(HttpMethod.POST, job + "/cancel")).isEqualTo("{\"found\":false}");
        assertThat(call(HttpMethod.GET, job + "/status")).isEmpty();
    }

    @Test
    void aSearchForRecurringJobsReadsALimitedRangeAndContinuesAfterIt() {
        BlockingJobClient jobs = runtime.client(JobClient.class).blocking();
        for (int i = 1000; i < 2100; i++) {
            jobs.schedule("once-" + i, JobOptions.after(Duration.ofDays(1)));
        }
        jobs.schedule("yearly", JobOptions.cron("@yearly"));

        assertThat(call(HttpMethod.GET, "jobs/-/search?kind=recurring"))
                .isEqualTo("{\"jobs\":[],\"nextPageToken\":\"once-2000\"}");
        assertThat(call(HttpMethod.GET, "jobs/-/search?kind=recurring&pageToken=once-2000"))
                .contains("\"schedule\":\"@yearly\"")
                .doesNotContain("nextPageToken");
        assertThat(call(HttpMethod.GET, "jobs/-/search?kind=all")).contains("ERR_BAD_REQUEST", "named, recurring");
        assertThat(call(HttpMethod.GET, "jobs/-/search?limit=101")).contains("ERR_BAD_REQUEST", "at most 100");
    }

    @Test
    void theSummaryHasTheRunsOfRoutesWithoutTheirFailures() {
        assertThat(call(HttpMethod.GET, "jobs/-/summary"))
                .contains("\"name\":\"(other)\"", "\"state\":\"FAILED\"")
                .doesNotContain("status 500");
        assertThat(call(HttpMethod.GET, "jobs/-/summary?method=none")).isEqualTo("{\"methods\":[]}");
        assertThat(call(HttpMethod.GET, "jobs/-/running")).isEqualTo("{\"runs\":[]}");
    }

    @Test
    void aNameOfDotsIsRefusedAsSuch() {
        BlockingJobClient jobs = runtime.client(JobClient.class).blocking();

        assertThatThrownBy(() -> jobs.schedule("..", JobOptions.after(Duration.ZERO)))
                .hasMessageContaining("other than . and ..");
    }
}
