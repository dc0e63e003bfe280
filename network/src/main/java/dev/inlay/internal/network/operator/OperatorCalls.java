package dev.inlay.internal.network.operator;

import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.operator.v1.GetConfigurationRequest;
import dev.inlay.protocol.operator.v1.GetConfigurationResponse;
import dev.inlay.protocol.operator.v1.OperatorGrpc;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Calls the operator's gRPC API. Failures are gRPC statuses. Thread-safe and non-blocking.
 *
 * <p>If a call times out, its connection is closed, since the other side may have disappeared without closing it.
 */
final class OperatorCalls {

    /** Dapr's timeout for one call. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<ManagedChannel> connect;
    private final String namespace;
    private final TimeSource time;
    private final AtomicReference<@Nullable ManagedChannel> channel = new AtomicReference<>();

    /**
     * Creates calls for an application in this namespace.
     *
     * @param connect creates a channel, which may connect later
     */
    OperatorCalls(Supplier<ManagedChannel> connect, String namespace, TimeSource time) {
        this.connect = connect;
        this.namespace = namespace;
        this.time = time;
    }

    /** The objects of a kind; empty if the operator does not support the kind. */
    Mono<List<byte[]>> list(OperatorKind kind) {
        OperatorKind.Listing<?, ?> listing = kind.listing();
        return listing == null ? Mono.just(List.of()) : list(listing);
    }

    private <Q, A> Mono<List<byte[]>> list(OperatorKind.Listing<Q, A> listing) {
        return unary(listing.method(), listing.request().apply(namespace))
                .map(response -> listing.objects().apply(response).stream()
                        .map(object -> object.toByteArray())
                        .toList())
                .onErrorResume(OperatorCalls::isUnknownMethod, tooOld -> Mono.just(List.of()));
    }

    /** A Configuration by name. */
    Mono<byte[]> configuration(String name) {
        GetConfigurationRequest request = GetConfigurationRequest.newBuilder()
                .setName(name)
                .setNamespace(namespace)
                .build();
        return unary(OperatorGrpc.getGetConfigurationMethod(), request)
                .map(GetConfigurationResponse::getConfiguration)
                .map(configuration -> configuration.toByteArray());
    }

    /** The changes of a kind from now on. Fails if the connection is lost; never completes. */
    Flux<ResourceEvent> updates(OperatorKind kind) {
        return updates(kind.updates());
    }

    private <Q, A> Flux<ResourceEvent> updates(OperatorKind.Updates<Q, A> updates) {
        return Flux.defer(() -> ReactiveCalls.stream(
                        channel(), updates.method(), updates.request().apply(namespace)))
                .map(updates::event)
                .concatWith(Mono.error(EndOfStreamException::new))
                .onErrorResume(OperatorCalls::isUnknownMethod, tooOld -> Flux.never());
    }

    private <Q, A> Mono<A> unary(MethodDescriptor<Q, A> method, Q request) {
        return Mono.defer(() -> ReactiveCalls.unary(channel(), method, request))
                .timeout(TIMEOUT, time.scheduler())
                .onErrorMap(TimeoutException.class, timeout -> {
                    closeChannel();
                    return Status.DEADLINE_EXCEEDED
                            .withDescription("no response within " + TIMEOUT.toSeconds() + " s")
                            .asException();
                });
    }

    /** The operator has closed a stream without an error. */
    private static final class EndOfStreamException extends RuntimeException {

        private static final long serialVersionUID = 1;

        EndOfStreamException() {
            super("the operator has ended the stream");
        }
    }

    /** Whether a stream was closed without an error. It only has to be opened again. */
    static boolean isEndOfStream(Throwable failure) {
        return failure instanceof EndOfStreamException;
    }

    static boolean isUnknownMethod(Throwable failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED;
    }

    /** Whether another attempt may succeed. */
    static boolean isRetryable(Throwable failure) {
        return switch (Status.fromThrowable(failure).getCode()) {
            case UNAVAILABLE, RESOURCE_EXHAUSTED, DEADLINE_EXCEEDED, UNAUTHENTICATED -> true;
            default -> false;
        };
    }

    /** Lets the next call connect immediately instead of after the delay for repeated failures. */
    void resetBackoff() {
        ManagedChannel existing = channel.get();
        if (existing != null) {
            existing.resetConnectBackoff();
        }
    }

    private ManagedChannel channel() {
        while (true) {
            ManagedChannel existing = channel.get();
            if (existing != null) {
                return existing;
            }
            ManagedChannel created = connect.get();
            if (channel.compareAndSet(null, created)) {
                return created;
            }
            created.shutdownNow();
        }
    }

    private void closeChannel() {
        ManagedChannel closing = channel.getAndSet(null);
        if (closing != null) {
            closing.shutdownNow();
        }
    }

    /** Closes the connection. */
    void close() {
        closeChannel();
    }
}
