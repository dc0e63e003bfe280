package dev.inlay.internal.network.invoke;

import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.GrpcHttpMapping;
import dev.inlay.internal.network.app.CallAttempts;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.invoke.UncertainCallException;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import java.util.Objects;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** A call with retries. The final response or error describes all attempts if an earlier one may have been executed. */
final class RetriedCall {

    private final Supplier<Mono<InvokeResponse>> call;
    private final JsonCodec json;
    private final CallAttempts attempts = new CallAttempts();

    RetriedCall(Supplier<Mono<InvokeResponse>> call, JsonCodec json) {
        this.call = call;
        this.json = json;
    }

    Mono<InvokeResponse> execute(Policy policy, boolean canBeSentAgain) {
        return policy.run(this::attempt, canBeSentAgain ? InvokeOutcomes.REPLAYABLE : InvokeOutcomes.STREAMING)
                .map(this::withAttempts)
                .onErrorMap(InlayException.class, this::withAttempts);
    }

    private Mono<InvokeResponse> attempt() {
        return call.get()
                .doOnNext(this::recordResponse)
                .doOnCancel(attempts::recordPossibleExecution)
                .doOnError(error -> attempts.recordError(error.getMessage()));
    }

    private void recordResponse(InvokeResponse response) {
        GrpcOutcome grpc = response.grpc();
        if (grpc == null || grpc.isOk()) {
            attempts.recordPossibleExecution();
        } else {
            attempts.recordStatus(grpc.message());
        }
    }

    private InvokeResponse withAttempts(InvokeResponse response) {
        GrpcOutcome grpc = response.grpc();
        String message = grpc == null || grpc.isOk() ? null : attempts.describeStatus(grpc.message());
        return message == null || grpc == null || message.equals(grpc.message())
                ? response
                : GrpcHttpMapping.toHttpResponse(
                        new GrpcOutcome(grpc.code(), message, grpc.details()),
                        response.headers(),
                        MessageBody.empty(),
                        json);
    }

    private InlayException withAttempts(InlayException error) {
        String message = attempts.describeError(error.getMessage());
        return message == null || Objects.equals(message, error.getMessage())
                ? error
                : new UncertainCallException(error, message);
    }
}
