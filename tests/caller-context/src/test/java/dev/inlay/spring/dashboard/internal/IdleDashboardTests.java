package dev.inlay.spring.dashboard.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The dashboard makes no queries unless somebody looks at it, or scrapes its gauges. */
class IdleDashboardTests implements RuntimeTransport {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private EmbeddedDashboard dashboard;

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        return Mono.fromSupplier(() -> {
            requests.add(request.path());
            return new RuntimeApi.Answer(200, "{}".getBytes(StandardCharsets.UTF_8), null);
        });
    }

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    @BeforeEach
    void start() {
        TimeSource time = TimeSource.of(clock);
        dashboard = new EmbeddedDashboard(
                "shop", () -> this, new DashboardProperties(true, "/inlay", "READ", "WRITE", null, false), time);
        new DashboardMeters(dashboard.levels(), time).bindTo(meters);
    }

    private int visit(String token) {
        MessageHeaders headers = MessageHeaders.of("Authorization", "Bearer " + token);
        Access access = new TokenAccess(
                new ApplicationViewer("ann", true, false), "secret", new TokenAccess.Cookie("session", ""), "");
        return dashboard
                .answer(new PageRequest(HttpVerb.GET, "/overview", headers, Mono.empty()), access)
                .block(LIMIT)
                .status();
    }

    /** A timer may hand its work to another thread, so the absence of requests alone would prove little. */
    private void assertIdle() {
        clock.advanceTimeBy(Duration.ofMinutes(1));
        long timers = clock.getScheduledTaskCount();
        clock.advanceTimeBy(Duration.ofDays(1));

        assertThat(clock.getScheduledTaskCount()).isEqualTo(timers);
        await().during(Duration.ofMillis(200)).atMost(LIMIT).until(requests::isEmpty);
    }

    @Test
    void onlyAnAdmittedVisitorCausesRequests() {
        assertIdle();
        assertThat(visit("wrong")).isEqualTo(401);
        assertIdle();

        assertThat(visit("secret")).isEqualTo(200);

        assertThat(requests).contains("/v1.0/metadata", "/status");
        requests.clear();
        assertIdle();
    }

    @Test
    void aGaugeIsReadOnlyForAScrape() {
        assertIdle();

        await().atMost(LIMIT)
                .until(() -> meters.get("inlay.cluster.warnings").gauge().value() == 0);

        assertThat(requests).containsOnlyOnce("/status");
        requests.clear();
        assertIdle();
    }
}
