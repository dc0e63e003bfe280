package dev.inlay.spring.internal.actuator;

import dev.inlay.InlayRuntime;
import dev.inlay.spring.internal.dashboard.DashboardApi;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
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

    private final DashboardApi api;
    private final long maxBodySize;
    private final boolean allowsAnonymous;

    public InlayDashboardEndpoint(
            InlayRuntime runtime,
            @Nullable OutboxLifecycle outboxes,
            long maxBodySize,
            boolean allowsAnonymous,
            TimeSource time) {
        this.api = new DashboardApi(runtime, outboxes, false, time);
        this.maxBodySize = maxBodySize;
        this.allowsAnonymous = allowsAnonymous;
    }

    /** @param path the path and the query of a request to the runtime's API, encoded */
    @ReadOperation
    public Mono<Map<String, Object>> read(SecurityContext caller, String path) {
        checkLogin(caller);
        return switch (path) {
            case DashboardApi.MEMBERS -> Mono.fromSupplier(() -> Map.of("status", 200, "json", api.members()));
            case DashboardApi.STATUS -> Mono.fromSupplier(() -> Map.of("status", 200, "json", api.status()));
            default -> send("GET", path, "");
        };
    }

    /** Actuator does not offer this with the access {@code read-only}. */
    @WriteOperation
    public Mono<Map<String, Object>> change(SecurityContext caller, String method, String path, String body) {
        checkLogin(caller);
        return send(method, path, body);
    }

    /** Many applications permit all requests to Actuator, for the sake of their health checks. */
    private void checkLogin(SecurityContext caller) {
        Principal user = caller.getPrincipal();
        // Spring Boot 3.5 with WebFlux passes that token on. By name, because Spring Security is optional.
        if (!allowsAnonymous
                && (user == null || user.getClass().getSimpleName().equals("AnonymousAuthenticationToken"))) {
            String problem =
                    "the caller is not authenticated (cure: require a login for this endpoint in Spring Security)";
            throw new InvalidEndpointRequestException(problem, problem);
        }
    }

    private Mono<Map<String, Object>> send(String method, String path, String body) {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        if (content.length > maxBodySize) {
            String problem = "the body has " + content.length + " bytes (expected: at most inlay.max-body-size)";
            throw new InvalidEndpointRequestException(problem, problem);
        }
        return api.send(method, path, content)
                .map(answer -> Map.of(
                        "status", answer.status(), "body", Base64.getEncoder().encodeToString(answer.body())));
    }
}
