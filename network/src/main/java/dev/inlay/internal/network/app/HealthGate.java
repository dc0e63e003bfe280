package dev.inlay.internal.network.app;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Mono;

/** Rejects calls while the application is unhealthy. */
record HealthGate(AppChannel application, AppHealth health) implements AppChannel {

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.defer(() -> health.isHealthy()
                ? application.invoke(request)
                : Mono.error(InlayException.of(InvokeError.APP_UNHEALTHY)));
    }
}
