package dev.inlay.internal.job.control;

import dev.inlay.internal.contract.ContractStore;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.scheduler.JobSchedulerException;
import reactor.core.publisher.Mono;

/** Keeps the history of an application's contract beside its jobs, because each topology has a scheduler, and all instances share it. */
public record ContractDocument(JobScheduler scheduler) implements ContractStore {

    /** Twice what a history keeps of earlier versions. Two documents must fit into one message of gRPC. */
    private static final int MAX_LENGTH = 1 << 20;

    /** @param expected no characters if there must be no document */
    public record Replacement(String expected, String document) {}

    @Override
    public Mono<String> read() {
        return call(ControlCall.READ_CONTRACT, "");
    }

    @Override
    public Mono<Boolean> replace(String expected, String document) {
        return call(ControlCall.REPLACE_CONTRACT, new Replacement(expected, document));
    }

    private <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
        JobControl control = scheduler.extension(JobControl.class);
        if (control == null) {
            return Mono.error(new UnsupportedOperationException("there is no scheduler"));
        }
        return control.call(operation, request)
                .onErrorMap(
                        ContractDocument::isUnsupported,
                        error -> new UnsupportedOperationException("the scheduler does not keep it", error));
    }

    private static boolean isUnsupported(Throwable error) {
        return error instanceof JobSchedulerException refusal
                && (refusal.reason() == JobSchedulerException.Reason.DISABLED
                        || refusal.getCause() instanceof UnsupportedOperationException);
    }

    static Mono<String> read(ApplicationStore store) {
        return store.documents().get(store.key(SchedulerDocuments.CONTRACT, "")).defaultIfEmpty("");
    }

    static Mono<Boolean> replace(ApplicationStore store, Replacement change) {
        int length = change.document().length();
        if (length == 0 || length > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the contract has " + length + " characters (expected: from 1 to " + MAX_LENGTH + ")");
        }
        return store.documents()
                .write(
                        store.key(SchedulerDocuments.CONTRACT, ""),
                        change.expected(),
                        change.document(),
                        TriggerRule.NEVER);
    }
}
