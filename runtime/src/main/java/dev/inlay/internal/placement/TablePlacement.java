package dev.inlay.internal.placement;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Placement by tables of hosts that all instances share. A subclass publishes the types of this instance, and puts the tables that it
 * receives into the {@link #directory}: {@code PlacementClient} those of a placement service, {@link ListPlacement} those of the member
 * list of a cluster.
 */
public abstract class TablePlacement implements Placement {

    public final PlacementDirectory directory = new PlacementDirectory();

    private final Set<String> everHosted = ConcurrentHashMap.newKeySet();
    private volatile Set<String> hosted = Set.of();
    private volatile MoveListener listener = (types, isConnected) -> Mono.empty();

    /** Publishes the hosted types, which have just been set to these. Completes as {@link #host} does. */
    public abstract Mono<Void> announce(Set<String> types);

    /** The name of the {@link #drainingHost} in the tables. */
    public abstract @Nullable String drainingHostName(String type, String id);

    public final Set<String> hostedTypes() {
        return hosted;
    }

    /** Includes types that have been withdrawn, because their actors may still be draining. */
    final Set<String> everHostedTypes() {
        return Set.copyOf(everHosted);
    }

    public final MoveListener listener() {
        return listener;
    }

    /** Withdraws the tables and cancels all calls, because other instances may now run any actor. */
    public final Mono<Void> cancelAll() {
        directory.replace(PlacementView.UNKNOWN);
        return listener.moved(hosted, false);
    }

    @Override
    public void onMove(MoveListener moves) {
        listener = moves;
    }

    @Override
    public Mono<Void> host(Set<String> types) {
        return Mono.defer(() -> {
            Set<String> next = Set.copyOf(types);
            everHosted.addAll(next);
            hosted = next;
            return announce(next).then(Mono.defer(() -> drainAllExcept(next)));
        });
    }

    /** This instance must not leave before the actors of withdrawn types have ended, because other instances then activate them. */
    private Mono<Void> drainAllExcept(Set<String> types) {
        Set<String> withdrawn = new HashSet<>(everHosted);
        withdrawn.removeAll(types);
        return withdrawn.isEmpty() ? Mono.empty() : listener.moved(withdrawn, true);
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return directory.find(type, id);
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return directory.locate(type, id);
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return directory.view().belongsHere(type, id);
    }

    @Override
    public @Nullable ActorLocation drainingHost(String type, String id) {
        String name = drainingHostName(type, id);
        return name == null ? null : directory.view().tables().host(type, name);
    }

    @Override
    public Mono<Void> nextChange() {
        return directory.nextChange();
    }

    @Override
    public int epoch() {
        return directory.epoch();
    }

    @Override
    public boolean hasOtherHosts(Set<String> types) {
        return types.stream().anyMatch(directory.view().tables()::hasOtherHost);
    }

    @Override
    public Map<ActorLocation, Set<String>> members() {
        return directory.view().tables().members();
    }

    @Override
    public boolean isReady() {
        return directory.view().isCurrent();
    }

    @Override
    public boolean isHosting(Set<String> types) {
        PlacementView now = directory.view();
        return now.isCurrent() && now.tables().localTypes().containsAll(types);
    }

    @Override
    public String status() {
        return isReady() ? "placement: connected" : "placement: disconnected";
    }
}
