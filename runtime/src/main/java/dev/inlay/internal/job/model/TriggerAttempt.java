package dev.inlay.internal.job.model;

import java.time.Instant;

/**
 * Which attempt of which due time a trigger is. A handler finds it in its Reactor context, unless the scheduler is Dapr's.
 *
 * @param created when the job was registered, in microseconds
 * @param triggered how many due times are done
 * @param number from 1
 */
public record TriggerAttempt(long generation, long created, int triggered, int number, Instant due) {

    /** The same for all attempts of one due time of one registration. */
    public String triggerId() {
        return generation + ":" + created + ":" + triggered;
    }
}
