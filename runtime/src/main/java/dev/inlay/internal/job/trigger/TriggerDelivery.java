package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.Trigger;
import java.time.Instant;
import java.util.Set;

/**
 * A trigger that is sent to a stream.
 *
 * @param id unique for the stream; the application returns it with the result
 * @param began when the stream was chosen
 * @param declinedBy the instances that have just declined the trigger, or answered it with status 404
 */
public record TriggerDelivery(long stream, long id, Trigger trigger, Instant began, Set<Long> declinedBy) {}
