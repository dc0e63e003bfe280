package dev.inlay.internal.peer;

import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/**
 * Where the instances of one app id advertise the routing rules of their subscriptions to each other. The keys of the maps name a topic
 * and a consumer group; the values are the {@code match} expressions of the routes. Thread-safe and non-blocking.
 */
public interface RuleDirectory {

    /** For an instance that does not know the others. */
    RuleDirectory NONE = new RuleDirectory() {
        @Override
        public Mono<Void> advertise(Map<String, Set<String>> rules) {
            return Mono.empty();
        }

        @Override
        public Map<String, Set<String>> ofOthers() {
            return Map.of();
        }

        @Override
        public boolean knowsAllInstances() {
            return false;
        }
    };

    /**
     * Replaces the rules of this instance, also without a subscriber.
     *
     * @return completes when they have been sent to the instances with other rules, or after a timeout. Never fails
     */
    Mono<Void> advertise(Map<String, Set<String>> rules);

    /**
     * The rules of all other live instances together; those that equal the own ones can be left out. Returns the same object until the
     * members change, so that callers can cache.
     */
    Map<String, Set<String>> ofOthers();

    /** If not, an instance that {@link #ofOthers} lacks may have a route for any event. */
    default boolean knowsAllInstances() {
        return true;
    }

    /** The client of a building block that needs the directory. */
    interface User {

        /** Called before the block starts. */
        void use(RuleDirectory directory);
    }
}
