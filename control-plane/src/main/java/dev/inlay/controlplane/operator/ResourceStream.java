package dev.inlay.controlplane.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * Streams the changes of resources to one application. It buffers a few changes for a slow application and ends the
 * stream if the buffer is full. The application then connects again and reads all resources, so it misses nothing and
 * does not delay others. Thread-safe.
 */
final class ResourceStream implements ResourceCache.Listener {

    private static final int BUFFER_SIZE = 10;

    private final String namespace;
    private final String appId;
    private final Predicate<GenericKubernetesResource> filter;
    private final Sinks.Many<VisibleChange> sink =
            Sinks.many().unicast().onBackpressureBuffer(new ArrayBlockingQueue<>(BUFFER_SIZE));

    /** @param filter selects resources, in addition to their scope */
    ResourceStream(String namespace, String appId, Predicate<GenericKubernetesResource> filter) {
        this.namespace = namespace;
        this.appId = appId;
        this.filter = filter;
    }

    /** The buffer is full. */
    static final class TooSlowException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooSlowException() {
            super("more than " + BUFFER_SIZE
                    + " changes are waiting to be read (expected: a faster reader; connect again)");
        }
    }

    /**
     * The changes from the subscription on. The listener is removed before the subscriber sees the end.
     *
     * @param message converts a change to a message; may block
     */
    <T> Flux<T> of(ResourceCache resources, ServedKind kind, BiFunction<ServedKind, VisibleChange, T> message) {
        return Flux.using(
                () -> resources.addListener(kind, this),
                listening -> sink.asFlux()
                        // Prefetch one at a time: the remaining changes stay in the buffer, whose size is limited.
                        .publishOn(Schedulers.boundedElastic(), 1)
                        .map(change -> message.apply(kind, change)),
                Disposable::dispose);
    }

    @Override
    public void created(GenericKubernetesResource resource) {
        if (matches(resource)) {
            emit(VisibleChange.creation(resource, appId));
        }
    }

    @Override
    public void updated(GenericKubernetesResource before, GenericKubernetesResource after) {
        if (matches(after)) {
            emit(VisibleChange.update(before, after, appId));
        }
    }

    @Override
    public void deleted(GenericKubernetesResource resource) {
        if (matches(resource)) {
            emit(VisibleChange.deletion(resource, appId));
        }
    }

    private boolean matches(GenericKubernetesResource resource) {
        return namespace.equals(resource.getMetadata().getNamespace()) && filter.test(resource);
    }

    private synchronized void emit(@Nullable VisibleChange change) {
        if (change != null && sink.tryEmitNext(change) == Sinks.EmitResult.FAIL_OVERFLOW) {
            sink.tryEmitError(new TooSlowException());
        }
    }
}
