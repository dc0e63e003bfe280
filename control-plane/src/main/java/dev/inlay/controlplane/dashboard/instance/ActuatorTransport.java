package dev.inlay.controlplane.dashboard.instance;

import dev.inlay.dashboard.internal.instance.RuntimeApi.Answer;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Sends all requests through the Actuator of one application. Thread-safe. */
public record ActuatorTransport(HttpTransport http, Actuator actuator) implements RuntimeTransport {

    /** Actuator is further away, and its security may hash a password for each request. */
    private static final Duration REMOTE_DELAY = Duration.ofSeconds(8);

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    @Override
    public Mono<Answer> exchange(Request request) {
        Actuator.Request wrapped = actuator.wrap(request.method(), request.path(), request.body());
        return http.exchangeWithUrl(new Request(
                        wrapped.method(),
                        request.address(),
                        wrapped.url(),
                        wrapped.headers(),
                        wrapped.body(),
                        request.timeout().plus(REMOTE_DELAY)))
                .onErrorMap(
                        IOException.class,
                        error -> error instanceof SocketTimeoutException
                                ? error
                                : new IllegalStateException(
                                        actuator.url() + " cannot be reached: " + error.getMessage(), error))
                // An answer can have megabytes.
                .publishOn(Schedulers.boundedElastic())
                .map(answer -> actuator.unwrap(wrapped, answer));
    }
}
