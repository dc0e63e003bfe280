package dev.inlay.internal.app;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ManifestFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The application's response to {@code GET /dapr/config}. Durations stay in Go's format, as the application wrote them.
 *
 * @param entities the actor types that it hosts
 * @param actors the settings for all actor types
 * @param byEntity settings that override them for some actor types
 */
public record AppConfiguration(List<String> entities, ActorSettings actors, List<EntitySettings> byEntity) {

    /** The configuration of an application that returns none. */
    public static final AppConfiguration EMPTY =
            new AppConfiguration(List.of(), new ActorSettings("", "", null, Reentrancy.OFF), List.of());

    public AppConfiguration {
        entities = List.copyOf(entities);
        byEntity = List.copyOf(byEntity);
    }

    /**
     * Settings of actors.
     *
     * @param actorIdleTimeout after how long without a call an actor is deactivated; empty for the default
     * @param drainOngoingCallTimeout how long rebalancing waits for an actor's current call; empty for the default
     * @param drainRebalancedActors whether it waits at all; null for the default
     * @param callTimeout how long a call may take; empty for no limit. Dapr does not know it
     */
    public record ActorSettings(
            String actorIdleTimeout,
            String drainOngoingCallTimeout,
            @Nullable Boolean drainRebalancedActors,
            Reentrancy reentrancy,
            String callTimeout) {

        /** Settings without a call timeout. */
        public ActorSettings(
                String actorIdleTimeout,
                String drainOngoingCallTimeout,
                @Nullable Boolean drainRebalancedActors,
                Reentrancy reentrancy) {
            this(actorIdleTimeout, drainOngoingCallTimeout, drainRebalancedActors, reentrancy, "");
        }
    }

    /**
     * Whether an actor can be called from within its own call.
     *
     * @param maxStackDepth the maximum depth of such calls; null for the default
     */
    public record Reentrancy(boolean enabled, @Nullable Integer maxStackDepth) {
        static final Reentrancy OFF = new Reentrancy(false, null);
    }

    /** Settings for some actor types. */
    public record EntitySettings(List<String> entities, ActorSettings actors) {
        public EntitySettings {
            entities = List.copyOf(entities);
        }
    }

    /**
     * Reads the document.
     *
     * @throws InvalidManifestException listing every field of the wrong type
     */
    static AppConfiguration read(Map<String, Object> document) {
        List<Fault> faults = new ArrayList<>();
        ManifestFields fields =
                ManifestFields.of(ResourceSource.of("the application's /dapr/config"), document, faults);
        List<EntitySettings> byEntity = fields.items("entitiesConfig").stream()
                .map(entry -> new EntitySettings(entry.texts("entities"), actors(entry)))
                .toList();
        AppConfiguration read = new AppConfiguration(fields.texts("entities"), actors(fields), byEntity);
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return read;
    }

    private static ActorSettings actors(ManifestFields fields) {
        return new ActorSettings(
                fields.text("actorIdleTimeout"),
                fields.text("drainOngoingCallTimeout"),
                fields.raw("drainRebalancedActors") != null ? fields.flag("drainRebalancedActors") : null,
                reentrancy(fields.child("reentrancy")),
                fields.text("callTimeout"));
    }

    private static Reentrancy reentrancy(ManifestFields fields) {
        Object depth = fields.raw("maxStackDepth");
        if (depth != null && !(depth instanceof Integer)) {
            fields.fault("maxStackDepth", "is '" + depth + "' (expected: a whole number)");
        }
        return new Reentrancy(fields.flag("enabled"), depth instanceof Integer number ? number : null);
    }
}
