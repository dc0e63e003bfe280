package dev.inlay.internal.job.client;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.schedule.JobScheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A pause belongs to a name, so a rename would end it. */
final class FormerPauses {

    private FormerPauses() {}

    /**
     * Pauses each method and job that is paused under a former name.
     *
     * @param formerNames by the current names
     */
    static Mono<Void> carryOver(JobScheduler scheduler, Map<String, List<String>> formerNames) {
        JobControl control = formerNames.isEmpty() ? null : scheduler.extension(JobControl.class);
        if (control == null) {
            return Mono.empty();
        }
        return control.call(ControlCall.PAUSED, "")
                .map(names -> Set.of(names))
                .flatMapMany(paused -> Flux.fromIterable(formerNames.entrySet())
                        .filter(renamed -> !paused.contains(renamed.getKey())
                                && renamed.getValue().stream().anyMatch(paused::contains)))
                .concatMap(renamed -> control.call(ControlCall.PAUSE, renamed.getKey()))
                .onErrorComplete(DeclaredJobs::isRefusal)
                .then();
    }
}
