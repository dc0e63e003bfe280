package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.spring.internal.dashboard.DashboardApi;
import dev.inlay.time.TimeSource;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Calls the runtime of this application without a socket. */
record InProcessTransport(DashboardApi api, TimeSource time) implements RuntimeTransport {

    /** The timeouts are made for a runtime that may be gone. This one is there, but shares its database with the application. */
    private static final Duration DATABASE_DELAY = Duration.ofSeconds(8);

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        byte[] body = Objects.requireNonNullElse(request.body(), new byte[0]);
        Duration timeout = request.timeout().plus(DATABASE_DELAY);
        return Mono.defer(() -> api.send(request.method().name(), request.path(), body))
                .map(answer -> new RuntimeApi.Answer(answer.status(), answer.body(), null))
                .timeout(
                        timeout,
                        Mono.error(() -> new SocketTimeoutException(
                                "The runtime has not answered within " + timeout.toSeconds() + " s.")),
                        time.scheduler());
    }
}
