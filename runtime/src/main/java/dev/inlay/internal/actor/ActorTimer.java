package dev.inlay.internal.actor;

import dev.inlay.internal.schedule.JobData;

/**
 * A timer of an actor. Times are in Dapr's text formats; an empty text means that there is none.
 *
 * @param name its name
 * @param dueTime when it is due first: a point in time (RFC 3339) or a duration from now (Go's or ISO 8601); empty for now
 * @param period the time between two triggers, which may limit their number as {@code R5/PT10S}; empty to trigger it once
 * @param ttl when it expires, in the formats of {@code dueTime}
 * @param callback the actor's method that is called
 */
public record ActorTimer(String name, String dueTime, String period, String ttl, String callback, JobData data) {}
