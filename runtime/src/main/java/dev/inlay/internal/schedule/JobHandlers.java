package dev.inlay.internal.schedule;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The handlers of a {@link JobScheduler}, and their deliveries in progress. Thread-safe. */
public final class JobHandlers {

    private final Set<Mono<Void>> jobsInProgress = ConcurrentHashMap.newKeySet();
    private volatile @Nullable JobHandler jobs;
    private volatile Reminders reminders = new Reminders(Set.of(), job -> Mono.empty());
    private volatile @Nullable Consumer<JobKey> failures;

    private record Reminders(Set<String> actorTypes, JobHandler handler) {}

    /** As {@link JobScheduler#startJobs}. */
    public void startJobs(JobHandler handler) {
        jobs = handler;
    }

    /** Stops immediately. The result completes when the deliveries in progress have ended. */
    public Mono<Void> stopJobs() {
        jobs = null;
        return Mono.when(Set.copyOf(jobsInProgress));
    }

    /** As {@link JobScheduler#deliverReminders}. */
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        reminders = new Reminders(Set.copyOf(actorTypes), handler);
    }

    /** As {@link JobScheduler#onFailedTrigger}. */
    public void onFailedTrigger(Consumer<JobKey> listener) {
        failures = listener;
    }

    /** A trigger has used up its attempts. */
    public void triggerFailed(JobKey key) {
        Consumer<JobKey> listener = failures;
        if (listener != null) {
            listener.accept(key);
        }
    }

    /** Whether jobs of the application are delivered now. */
    public boolean acceptsJobs() {
        return jobs != null;
    }

    /** The types of the actors whose reminders are delivered. */
    public Set<String> actorTypes() {
        return reminders.actorTypes();
    }

    /** Whether jobs for this target are delivered now. */
    public boolean accepts(JobTarget target) {
        return target instanceof JobTarget.Actor actor ? actorTypes().contains(actor.type()) : acceptsJobs();
    }

    /**
     * Delivers a due job. Fails if its handler does.
     *
     * @return false if jobs for its target are not delivered now
     */
    public Mono<Boolean> trigger(DueJob job) {
        return Mono.defer(() -> {
            if (job.key().target() instanceof JobTarget.Actor actor) {
                Reminders current = reminders;
                return current.actorTypes().contains(actor.type())
                        ? current.handler().trigger(job).thenReturn(true)
                        : Mono.just(false);
            }
            return triggerApplication(job);
        });
    }

    private Mono<Boolean> triggerApplication(DueJob job) {
        Sinks.Empty<Void> end = Sinks.empty();
        Mono<Void> ended = end.asMono();
        // First, so that stopJobs() either prevents this delivery or waits for it.
        jobsInProgress.add(ended);
        JobHandler handler = jobs;
        return Mono.defer(() -> handler == null
                        ? Mono.just(false)
                        : handler.trigger(job).thenReturn(true))
                .doFinally(signal -> {
                    jobsInProgress.remove(ended);
                    end.tryEmitEmpty();
                });
    }
}
