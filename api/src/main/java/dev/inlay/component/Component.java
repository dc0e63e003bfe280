package dev.inlay.component;

import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A connection to one backing service, configured by one manifest: the base of stores, brokers, bindings and name
 * resolvers. The runtime calls {@link #init()} before any other method, and {@link #close()} at the end, even if
 * {@code init} has failed.
 *
 * <p>Thread-safe. No method blocks; blocking drivers need a scheduler of their own.
 */
public interface Component {

    /**
     * Connects. Completes when the component can be used; otherwise fails with a message that contains the address and
     * the cause. The runtime retries until the init timeout, so it must be possible to call this again after a failure. Does
     * nothing by default.
     */
    default Mono<Void> init() {
        return Mono.empty();
    }

    /**
     * Completes if the backing service can serve this component: it responds, and has not become read-only. Used by
     * health checks, so it should be cheap.
     */
    default Mono<Void> ping() {
        return Mono.empty();
    }

    /**
     * The address of the backing service for messages: {@code host:port} or a file, without credentials; null if there
     * is none.
     */
    default @Nullable String address() {
        return null;
    }

    /**
     * Optional features of this component, by their names in Dapr's metadata API, as {@code ETAG}. Constant after
     * {@link #init()}.
     */
    default List<String> capabilities() {
        return List.of();
    }

    /** Releases all resources. Calling it again has no effect. Does nothing by default. */
    default Mono<Void> close() {
        return Mono.empty();
    }
}
