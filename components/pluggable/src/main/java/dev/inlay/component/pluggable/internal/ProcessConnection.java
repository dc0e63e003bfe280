package dev.inlay.component.pluggable.internal;

import dev.inlay.component.pluggable.internal.ComponentSocket.Creation;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.net.ConnectException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The connection to the process of a pluggable component. The component must be initialised before any other call, and
 * again when its process has been restarted. gRPC would reconnect without doing so; therefore a lost connection is given
 * up here, and the next call opens another one. Thread-safe.
 *
 * <p>Invariant: {@link #current} is a connection over which the component is known to be initialised.
 */
final class ProcessConnection {

    private final ComponentSocket socket;
    private final String instance;
    private final Supplier<MethodDescriptor<PingRequest, PingResponse>> ping;
    private final Function<Channel, Mono<Void>> initialisation;
    private final AtomicReference<@Nullable ManagedChannel> current = new AtomicReference<>();
    private final AtomicReference<@Nullable Mono<ManagedChannel>> attempt = new AtomicReference<>();
    private volatile @Nullable Creation initialised;
    private volatile boolean closed;

    /**
     * A connection that is not open yet.
     *
     * @param instance the name of the component in its manifest
     * @param ping the service's own method of this name
     * @param initialisation initialises the component over a new connection
     */
    ProcessConnection(
            ComponentSocket socket,
            String instance,
            Supplier<MethodDescriptor<PingRequest, PingResponse>> ping,
            Function<Channel, Mono<Void>> initialisation) {
        this.socket = socket;
        this.instance = instance;
        this.ping = ping;
        this.initialisation = initialisation;
    }

    /** Connects and initialises the component, unless that has been done. */
    Mono<Void> open() {
        return Mono.defer(this::opened).then();
    }

    /** Calls the component; cancelled with its subscription. */
    <Q, A> Mono<A> call(MethodDescriptor<Q, A> method, Q request) {
        return call(channel -> ReactiveCalls.unary(channel, method, request));
    }

    /** Makes any kind of call over the connection. */
    <A> Mono<A> call(Function<Channel, Mono<A>> call) {
        return Mono.defer(() -> {
                    ManagedChannel channel = current.get();
                    return channel != null ? Mono.just(channel) : opened();
                })
                .flatMap(channel -> call.apply(channel).onErrorMap(failure -> ProcessFailures.ofCall(failure, socket)));
    }

    Mono<Void> ping() {
        return call(channel -> ReactiveCalls.unary(channel, ping.get(), PingRequest.getDefaultInstance()))
                .then();
    }

    /** All calls that find no connection share one attempt to open it, which is cancelled with the last of them. */
    private Mono<ManagedChannel> opened() {
        Mono<ManagedChannel> present = attempt.get();
        if (present != null) {
            return present;
        }
        Mono<ManagedChannel> started = Mono.defer(this::connect)
                .subscribeOn(Schedulers.boundedElastic())
                .doOnTerminate(() -> attempt.set(null))
                .doOnCancel(() -> attempt.set(null))
                .flux()
                .replay(1)
                .refCount()
                .next();
        return attempt.compareAndSet(null, started) ? started : opened();
    }

    private Mono<ManagedChannel> connect() {
        ManagedChannel present = current.get();
        if (present != null) {
            return Mono.just(present);
        }
        Creation creation = socket.creation();
        if (closed || creation == null) {
            return Mono.error(closed ? new ConnectException("closed") : ProcessFailures.missing(socket));
        }
        ManagedChannel channel = socket.connect(instance);
        // The process may have closed a connection that was idle, and goes on with what it has initialised.
        boolean isSameProcess = creation.equals(initialised);
        return (isSameProcess
                        ? ReactiveCalls.unary(channel, ping.get(), PingRequest.getDefaultInstance())
                                .then()
                        : initialisation.apply(channel))
                .onErrorMap(failure -> ProcessFailures.ofInitialisation(failure, socket))
                .then(Mono.fromSupplier(() -> use(channel, creation)))
                .doOnError(failure -> channel.shutdownNow())
                .doOnCancel(() -> {
                    if (current.get() != channel) {
                        channel.shutdownNow();
                    }
                });
    }

    private ManagedChannel use(ManagedChannel channel, Creation creation) {
        initialised = creation;
        ManagedChannel other = current.getAndSet(channel);
        if (other != null) {
            other.shutdown();
        }
        channel.notifyWhenStateChanged(ConnectivityState.READY, () -> giveUp(channel));
        if (closed) {
            close();
        }
        return channel;
    }

    /** Calls that the process still answers may end. */
    private void giveUp(ManagedChannel channel) {
        current.compareAndSet(channel, null);
        channel.shutdown();
    }

    void close() {
        closed = true;
        ManagedChannel channel = current.getAndSet(null);
        if (channel != null) {
            channel.shutdownNow();
        }
    }
}
