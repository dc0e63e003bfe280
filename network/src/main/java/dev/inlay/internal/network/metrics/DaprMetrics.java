package dev.inlay.internal.network.metrics;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.block.RuntimeMetrics;
import dev.inlay.internal.component.InitListener;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.MessageFilter;
import dev.inlay.time.TimeSource;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of one runtime, with Dapr's names, labels and buckets. Provides the listeners and filters by which the
 * parts of the runtime are measured.
 *
 * <p>Thread-safe. Costs a few map look-ups for each request.
 */
public final class DaprMetrics implements RuntimeMetrics {

    private static final Logger LOG = LoggerFactory.getLogger(DaprMetrics.class);

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Meters meters;
    private final AppIdentity app;
    private final TimeSource time;
    private final HttpMeters http;
    private final Meters.Count componentsInitialized;
    private final Meters.Count componentsFailed;
    private final Meters.Count componentsLoaded;
    private final Meters.Count errorCodes;
    private final boolean recordErrorCodes;
    private final PolicyListener policies;
    private final AtomicBoolean jvmMetricsRegistered = new AtomicBoolean();

    public DaprMetrics(AppIdentity app, MetricSettings settings, TimeSource time) {
        this.app = app;
        this.time = time;
        this.meters = new Meters(app.appId(), registry, settings);
        this.http = new HttpMeters(meters, settings, time);
        this.recordErrorCodes = settings.recordErrorCodes();
        this.componentsInitialized = meters.counter(
                "dapr_runtime_component_init_total", "Components whose initialization was started.", "component");
        this.componentsFailed = meters.counter(
                "dapr_runtime_component_init_fail_total",
                "Components that could not be initialized, by reason.",
                "component",
                "reason");
        this.componentsLoaded = meters.counter("dapr_runtime_component_loaded", "Components that are ready for use.");
        this.errorCodes = meters.counter(
                "dapr_error_code_total", "Errors returned to callers of the API, by code.", "category", "error_code");
        this.policies = new PolicyMeters(meters);
        LOG.info("Metrics by these settings: {}", settings);
    }

    /** Measures requests to the HTTP API. */
    public MessageFilter httpServer() {
        return http.server();
    }

    /** Measures HTTP requests to the application. */
    public MessageFilter httpClient() {
        return http.client();
    }

    @Override
    public Telemetry telemetry(Telemetry other) {
        return new MeteredTelemetry(other, app, meters, this::error, time);
    }

    @Override
    public PolicyListener policies() {
        return policies;
    }

    @Override
    public InitListener components() {
        return new InitListener() {
            @Override
            public void ready(String type) {
                componentsInitialized.increment(type);
                componentsLoaded.increment();
            }

            @Override
            public void failed(String type) {
                componentsFailed.increment(type, "init");
            }
        };
    }

    private void error(ErrorCode code) {
        if (recordErrorCodes) {
            errorCodes.increment(code.category().name().toLowerCase(Locale.ROOT).replace('_', '-'), code.code());
        }
    }

    /**
     * All metrics in Prometheus's text format 0.0.4. The JVM metrics are registered by the first call, because that
     * takes time and many processes are never scraped.
     */
    public String scrape() {
        if (jvmMetricsRegistered.compareAndSet(false, true)) {
            JvmMetrics.builder().register(registry);
        }
        return PrometheusText.write(registry.scrape(), meters.countersWithoutTotal());
    }

    /** The content type of {@link #scrape()}. */
    public static String contentType() {
        return PrometheusText.CONTENT_TYPE;
    }
}
