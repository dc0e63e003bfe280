package dev.inlay.internal.actor;

import dev.inlay.actor.Actor;
import dev.inlay.internal.app.AppConfiguration;
import dev.inlay.internal.app.AppConfiguration.ActorSettings;
import dev.inlay.internal.app.AppConfiguration.EntitySettings;
import dev.inlay.internal.app.AppConfiguration.Reentrancy;
import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the actor types from the configuration of an application. */
final class HostedTypes {

    private static final Logger LOG = LoggerFactory.getLogger(HostedTypes.class);

    /** How long the placement services of Dapr and Inlay wait for an instance, if they are not configured. */
    static final Duration PLACEMENT_TIMEOUT = Duration.ofSeconds(8);

    private HostedTypes() {}

    /**
     * The actor types of the application. As in Dapr, a type with settings of its own takes the defaults for those that it does not
     * have, not the settings for all types.
     */
    static List<ActorType> of(AppConfiguration configuration) {
        List<ActorType> types = new ArrayList<>();
        for (String entity : configuration.entities()) {
            ActorSettings shared = configuration.actors();
            ActorSettings own = settingsOf(entity, configuration.byEntity());
            ActorSettings effective = own == null ? shared : own;
            String drainTimeout = own == null || own.drainOngoingCallTimeout().isEmpty()
                    ? shared.drainOngoingCallTimeout()
                    : own.drainOngoingCallTimeout();
            String callTimeout = own == null || own.callTimeout().isEmpty() ? shared.callTimeout() : own.callTimeout();
            boolean drains = shared.drainRebalancedActors() == null || shared.drainRebalancedActors();
            types.add(new ActorType(
                    entity,
                    duration(entity, effective.actorIdleTimeout(), ActorType.DEFAULT_IDLE_TIMEOUT),
                    drains ? duration(entity, drainTimeout, ActorType.DEFAULT_DRAIN_TIMEOUT) : Duration.ZERO,
                    callDepth(effective.reentrancy()),
                    callTimeout(entity, callTimeout)));
        }
        return types;
    }

    /**
     * Shortens a drain timeout that is not below the placement timeout, as Dapr does: a placement service that waits too long for
     * this instance gives its actors to others.
     */
    static ActorType limitDrain(ActorType type, Duration placementTimeout) {
        if (type.drainTimeout().compareTo(placementTimeout) < 0) {
            return type;
        }
        Duration budget = placementTimeout.multipliedBy(4).dividedBy(5);
        Duration limited =
                budget.compareTo(ActorType.DEFAULT_DRAIN_TIMEOUT) < 0 ? ActorType.DEFAULT_DRAIN_TIMEOUT : budget;
        LOG.warn(
                "The drain timeout {} of actor type '{}' meets or exceeds the dissemination timeout {}; using {}",
                Durations.format(type.drainTimeout()),
                type.name(),
                Durations.format(placementTimeout),
                Durations.format(limited));
        return type.withDrainTimeout(limited);
    }

    private static @Nullable ActorSettings settingsOf(String entity, List<EntitySettings> all) {
        return all.stream()
                .filter(settings -> settings.entities().contains(entity))
                .map(EntitySettings::actors)
                .findFirst()
                .orElse(null);
    }

    private static Duration callTimeout(String entity, String text) {
        Duration timeout = duration(entity, text, Duration.ZERO);
        if (timeout.isNegative()) {
            LOG.warn("Actor type '{}': the call timeout {} is negative; using none", entity, text);
            return Duration.ZERO;
        }
        return timeout;
    }

    private static int callDepth(Reentrancy reentrancy) {
        if (!reentrancy.enabled()) {
            return 0;
        }
        Integer depth = reentrancy.maxStackDepth();
        return depth == null ? Actor.DEFAULT_MAX_CALL_DEPTH : depth;
    }

    private static Duration duration(String entity, String text, Duration defaultValue) {
        if (text.isEmpty()) {
            return defaultValue;
        }
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            LOG.warn("Actor type '{}': {}; using {}", entity, e.getMessage(), Durations.format(defaultValue));
            return defaultValue;
        }
    }
}
