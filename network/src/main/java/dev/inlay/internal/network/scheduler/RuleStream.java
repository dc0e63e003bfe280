package dev.inlay.internal.network.scheduler;

import com.google.protobuf.ByteString;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.time.Sessions;
import dev.inlay.protocol.internal.rules.RuleRelayGrpc;
import dev.inlay.protocol.internal.rules.WatchRulesRequest;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Advertises a rule set to one scheduler, and receives those of the other instances. Reconnects with back-off. Thread-safe. */
final class RuleStream {

    /** Must not block. */
    interface Listener {

        /** @param call identifies the gRPC call, whose previous rule sets these replace */
        void received(Object call, List<ByteString> ruleSets);

        void ended(Object call);
    }

    private static final Logger LOG = LoggerFactory.getLogger(RuleStream.class);

    /** Four times what a scheduler keeps for an application. */
    private static final CallOptions LIMITED = CallOptions.DEFAULT.withMaxInboundMessageSize(1 << 20);

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(500);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    private final ManagedChannel scheduler;
    private final WatchRulesRequest request;
    private final Listener listener;
    private final Sinks.Empty<Void> answered = Sinks.empty();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    RuleStream(ManagedChannel scheduler, WatchRulesRequest request, Listener listener) {
        this.scheduler = scheduler;
        this.request = request;
        this.listener = listener;
    }

    /** Runs until it is cancelled. */
    Mono<Void> run(TimeSource time) {
        return Sessions.keepOpen(Mono.defer(this::call), FIRST_BACKOFF, MAX_BACKOFF, time);
    }

    /** Completes with the first response or failure. */
    Mono<Void> answered() {
        return answered.asMono();
    }

    private Mono<Void> call() {
        // gRPC's own back-off grows to two minutes.
        scheduler.resetConnectBackoff();
        Object call = new Object();
        return ReactiveCalls.stream(scheduler, RuleRelayGrpc.getWatchRulesMethod(), request, LIMITED)
                .doOnNext(response -> {
                    listener.received(call, response.getRuleSetsList());
                    answered.tryEmitEmpty();
                })
                .doFinally(signal -> listener.ended(call))
                .then()
                .onErrorResume(this::failed);
    }

    /** Completes when another attempt can succeed. The scheduler's client logs a lost connection. */
    private Mono<Void> failed(Throwable error) {
        answered.tryEmitEmpty();
        Status.Code code = Status.fromThrowable(error).getCode();
        boolean isRefused = code == Status.Code.INVALID_ARGUMENT || code == Status.Code.RESOURCE_EXHAUSTED;
        if (isRefused && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The scheduler does not relay the routing rules of this instance, so another version can drop its events: {}",
                    GoStatus.text(error));
        }
        // These answers change only if the scheduler is replaced, which ends the connection.
        return code == Status.Code.UNIMPLEMENTED || code == Status.Code.INVALID_ARGUMENT
                ? Mono.create(sink -> scheduler.notifyWhenStateChanged(ConnectivityState.READY, sink::success))
                : Mono.empty();
    }
}
