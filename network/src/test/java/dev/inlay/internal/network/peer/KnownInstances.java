package dev.inlay.internal.network.peer;

import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Name resolution by a map, which a test may change at any time. */
public final class KnownInstances implements NameResolver {

    private final Function<String, @Nullable List<PeerAddress>> instances;

    private KnownInstances(Function<String, @Nullable List<PeerAddress>> instances) {
        this.instances = instances;
    }

    /** One instance for each app id. */
    public static KnownInstances at(Map<String, PeerAddress> addresses) {
        return new KnownInstances(appId -> {
            PeerAddress address = addresses.get(appId);
            return address == null ? null : List.of(address);
        });
    }

    /** Instances that can be different at each look-up. */
    static KnownInstances of(Map<String, Supplier<List<PeerAddress>>> instances) {
        return new KnownInstances(appId -> {
            Supplier<List<PeerAddress>> known = instances.get(appId);
            return known == null ? null : known.get();
        });
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return Mono.fromSupplier(() -> instances.apply(appId));
    }

    @Override
    public Duration cacheDuration() {
        return Duration.ofMinutes(1);
    }

    @Override
    public String describe() {
        return "a map";
    }
}
