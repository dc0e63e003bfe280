package dev.inlay.internal.job.client;

import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.OwnKeys;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import reactor.util.context.ContextView;

/** Checks the keys of a new task against its method, and adds them to its envelope. */
record TaskKeys(ContextView caller) {

    /** @throws IllegalArgumentException if a key is missing */
    TaskEnvelope addTo(TaskEnvelope envelope, JobDefinition method, String task, TaskOptions options) {
        String concurrencyKey = options.concurrencyKey();
        if (concurrencyKey == null && method.policy().concurrencyPerKey() > 0) {
            throw new IllegalArgumentException("the method '" + method.name()
                    + "' has concurrencyPerKey, but its task has no concurrency key"
                    + " (cure: pass options such as TaskOptions.now().withConcurrencyKey(customerId))");
        }
        return envelope.withOptions(
                concurrencyKey == null ? null : TaskNames.concurrencyKey(concurrencyKey),
                choice(method, task, options));
    }

    private OnDuplicate choice(JobDefinition method, String task, TaskOptions options) {
        OnDuplicate choice = options.choiceForDuplicate();
        if (options.key() != null) {
            return choice == null ? OwnKeys.choiceFor(task, caller) : choice;
        }
        if (choice != null) {
            throw new IllegalArgumentException("the task of the method '" + method.name() + "' has onDuplicate("
                    + choice + "), but no key by which a duplicate is known (cure: add withKey to its options)");
        }
        return OnDuplicate.DROP;
    }
}
