package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import java.time.Duration;

/**
 * A turn that the application has not finished for a long time.
 *
 * @param actor its actor
 * @param name the method, or {@code remind/} or {@code timer/} and the name
 * @param duration how long it has run
 */
public record StuckTurn(ActorKey actor, String name, Duration duration) {}
