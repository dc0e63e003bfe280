package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

/** Limits how many calls an application gets at a time. A call holds its permit until {@link LimitedCall} releases it. */
final class LimitedChannel implements AppChannel {

    private final AppChannel application;
    private final Limiter limiter;

    LimitedChannel(AppChannel application, Limiter limiter) {
        this.application = application;
        this.limiter = limiter;
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        Mono<InvokeResponse> invocation = Mono.defer(() -> application.invoke(request));
        MessageBody body = request.body();
        // A streamed body is not read while its call waits.
        long bytes = body.isReplayable() ? body.length() : 0;
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super InvokeResponse> caller) {
                LimitedCall call = new LimitedCall(limiter.permit(bytes), caller);
                caller.onSubscribe(call);
                call.start(invocation);
            }
        };
    }
}
