package dev.inlay.spring.internal.actuator;

import dev.inlay.InlayRuntime;
import dev.inlay.api.http.HttpApiServer;
import dev.inlay.cluster.ClusterStatus;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MessageTooLargeException;
import dev.inlay.spring.lifecycle.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import reactor.core.publisher.Mono;

/**
 * Passes the requests of {@code inlay dashboard --actuator} to the runtime. The status and the body of an answer are wrapped, so that the dashboard
 * can tell them from those of the application's security, and so that the application's JSON settings do not change them.
 */
@WebEndpoint(id = InlayDashboardEndpoint.ID, defaultAccess = Access.NONE)
public final class InlayDashboardEndpoint {

    static final String ID = "inlaydashboard";

    /** The runtime's API has no route for the members of a cluster. */
    private static final String MEMBERS = "/members";

    private static final String STATUS = "/status";

    /** In Base64, that is within the dashboard's limit. */
    private static final int MAX_ANSWER = 5 << 20;

    private final String appId;
    private final InlayEndpoint report;
    private final Function<InvokeRequest, Mono<InvokeResponse>> api;
    private final long maxBodySize;
    private final InlayRuntime runtime;
    private final @Nullable OutboxLifecycle outboxes;

    InlayDashboardEndpoint(
            InlayRuntime runtime, @Nullable OutboxLifecycle outboxes, long maxBodySize, TimeSource time) {
        this.runtime = runtime;
        this.outboxes = outboxes;
        this.appId = runtime.app().appId();
        this.report = new InlayEndpoint(runtime, time);
        this.api = HttpApiServer.forDashboard(runtime.api(() -> {}), time);
        this.maxBodySize = maxBodySize;
    }

    /** @param path the path and the query of a request to the runtime's API, encoded */
    @ReadOperation
    public Mono<Map<String, Object>> read(String path) {
        return switch (path) {
            case MEMBERS -> Mono.fromSupplier(() -> Map.of("status", 200, "json", report.memberList()));
            case STATUS -> Mono.fromSupplier(() -> Map.of("status", 200, "json", status()));
            default -> send("GET", path, "");
        };
    }

    /** What this instance knows of the cluster and the outbox, without a query. */
    private Map<String, Object> status() {
        Map<String, Object> status = new HashMap<>();
        ClusterStatus cluster = runtime.clusterStatus();
        status.put(
                "warnings",
                Stream.of(
                                runtime.secondInstanceWarning(),
                                cluster == null ? null : cluster.problem(),
                                cluster == null ? null : cluster.warning())
                        .filter(Objects::nonNull)
                        .toList());
        status.put("members", report.memberList());
        if (outboxes != null) {
            outboxes.outbox()
                    .forEach(outbox -> status.put(
                            "outbox",
                            Map.of(
                                    "waiting",
                                    outbox.waiting(),
                                    "lagSeconds",
                                    outbox.lag().toSeconds(),
                                    "rejected",
                                    outbox.rejected(),
                                    "problem",
                                    Objects.requireNonNullElse(outbox.problem(), ""))));
        }
        return status;
    }

    /** Actuator does not offer this with the access {@code read-only}. */
    @WriteOperation
    public Mono<Map<String, Object>> change(String method, String path, String body) {
        return send(method, path, body);
    }

    private Mono<Map<String, Object>> send(String method, String path, String body) {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        if (content.length > maxBodySize) {
            String problem = "the body has " + content.length + " bytes (expected: at most inlay.max-body-size)";
            throw new InvalidEndpointRequestException(problem, problem);
        }
        String[] parts = path.split("\\?", 2);
        InvokeRequest request = new InvokeRequest(
                appId,
                method,
                parts[0],
                parts.length > 1 ? parts[1] : "",
                MessageHeaders.builder().add("content-type", "application/json").build(),
                MessageBody.of(content));
        return api.apply(request).flatMap(response -> response.body()
                .toBytes(MAX_ANSWER)
                .defaultIfEmpty(new byte[0])
                .map(answer -> wrapped(response.status(), answer))
                .onErrorReturn(
                        MessageTooLargeException.class,
                        wrapped(
                                502,
                                ("the answer has more than " + (MAX_ANSWER >> 20) + " MiB")
                                        .getBytes(StandardCharsets.UTF_8))));
    }

    private static Map<String, Object> wrapped(int status, byte[] body) {
        return Map.of("status", status, "body", Base64.getEncoder().encodeToString(body));
    }
}
