package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.actor.ReservedKeys;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ScannedStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The keys of one application in a state store, which it may share with others.
 *
 * @param owner the prefix of the keys that belong to no actor; null for none
 */
public record StateKeys(AppIdentity app, @Nullable String owner) {

    private static final String SEPARATOR = "||";

    /** What follows the app id in the keys of the local scheduler, of the search for a second instance, and of a move. */
    private static final Pattern OF_RUNTIME =
            Pattern.compile("dapr\\.internal\\.(jobs(-[a-z-]+)?|instances|move)\\|\\|");

    /** What the keys of all actors and workflows begin with. */
    String prefix() {
        return app.appId() + SEPARATOR;
    }

    /** A key may be repeated. */
    Flux<String> all(StateStore store) {
        Flux<String> own = beginningWith(store, prefix());
        if (owner == null) {
            return own.concatWith(beginningWith(store, "").filter(key -> !key.contains(SEPARATOR)));
        }
        return owner.equals(app.appId()) ? own : own.concatWith(beginningWith(store, owner + SEPARATOR));
    }

    static Flux<String> beginningWith(StateStore store, String start) {
        String pattern = StateStore.beginningWith(start);
        return Flux.defer(() ->
                        store instanceof ScannedStore scanned ? scanned.scanKeys(pattern) : store.keysLike(pattern))
                // The collation of a table may ignore case.
                .filter(key -> key.startsWith(start));
    }

    /** Those of the keys that have a value. Fails if one cannot be read. */
    static Mono<Set<String>> present(StateStore store, List<String> keys) {
        return store.bulkGet(keys.stream().map(StoreGet::new).toList(), 1)
                .<String>handle((result, sink) -> {
                    Throwable error = result.error();
                    if (error == null) {
                        sink.next(result.key());
                    } else {
                        sink.error(error);
                    }
                })
                .collect(HashSet::new, Set::add);
    }

    /** Whether a key is copied as it is. The others describe a process, or have another form in a cluster. */
    boolean isData(String key) {
        return !ActorStateAccess.isFence(key)
                && !(key.startsWith(prefix())
                        && OF_RUNTIME
                                .matcher(key)
                                .region(prefix().length(), key.length())
                                .lookingAt());
    }

    /** Whether a key has something that the application has stored, a job included, and not only a note of the runtime. */
    public boolean isWork(String key) {
        String jobs = prefix() + InternalActorTypes.PREFIX + "jobs";
        return (isData(key) && !key.startsWith(InternalActorTypes.PREFIX))
                || key.startsWith(jobs + SEPARATOR)
                || key.startsWith(jobs + "-failed" + SEPARATOR);
    }

    /**
     * The names by which {@link ExistingData} knows a key. The state of an actor or workflow is consistent only as a whole, so it has one
     * name. But the first name of a key that Inlay writes for a mere activation is the key itself.
     */
    List<String> namesOf(String key) {
        String[] parts = key.split("\\|\\|", 4);
        if (parts.length < 4) {
            return List.of(key);
        }
        String actor = actor(parts[1], parts[2]);
        return parts[3].equals(ReservedKeys.REMINDERS) ? List.of(key, actor) : List.of(actor);
    }

    String actor(String type, String id) {
        return prefix() + type + SEPARATOR + id;
    }

    String workflow(String id) {
        return actor(InternalActorTypes.PREFIX + app.namespaceOrDefault() + "." + app.appId() + ".workflow", id);
    }

    /** What the keys of {@link StateMarks} begin with. */
    String marks() {
        return prefix() + InternalActorTypes.PREFIX + "move" + SEPARATOR;
    }
}
