package dev.inlay.internal.boot;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Waits for a name resolver that is not ready yet, so that early calls do not fail. */
record DeferredNameResolver(@Nullable ComponentHandle<NameResolver> handle) implements NameResolver {

    private Mono<NameResolver> resolver() {
        if (handle == null) {
            return Mono.error(() -> InlayException.of(InvokeError.NOT_READY));
        }
        NameResolver ready = handle.ifReady();
        return ready != null ? Mono.just(ready) : handle.whenReady();
    }

    @Override
    public Mono<Void> register(AppIdentity app, PeerAddress address) {
        return ComponentCode.guard(resolver().flatMap(ready -> ready.register(app, address)));
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return ComponentCode.guard(resolver().flatMap(ready -> ready.resolve(appId, namespace)));
    }

    @Override
    public Duration cacheDuration() {
        NameResolver ready = handle == null ? null : handle.ifReady();
        return ready == null ? Duration.ZERO : ready.cacheDuration();
    }

    @Override
    public boolean isAwaitingResponses() {
        NameResolver ready = handle == null ? null : handle.ifReady();
        return ready != null && ready.isAwaitingResponses();
    }

    @Override
    public void forget(String appId, PeerAddress address) {
        NameResolver ready = handle == null ? null : handle.ifReady();
        if (ready != null) {
            ready.forget(appId, address);
        }
    }

    @Override
    public Mono<List<String>> registeredAppIds() {
        return resolver().flatMap(NameResolver::registeredAppIds);
    }

    @Override
    public String describe() {
        NameResolver ready = handle == null ? null : handle.ifReady();
        return ready == null ? "name resolution" : ready.describe();
    }

    @Override
    public String describe(String appId, String namespace) {
        NameResolver ready = handle == null ? null : handle.ifReady();
        return ready == null ? "name resolution" : ready.describe(appId, namespace);
    }
}
