package dev.inlay.internal.job.client;

import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.support.StoredLabels;
import dev.inlay.job.TaskOptions;

/** Stores what a search finds a new task by. */
final class TaskLabels {

    private TaskLabels() {}

    static String nameOf(String method, TaskOptions options) {
        String label = options.label();
        return options.key() == null && label != null
                ? TaskNames.withLabel(method, label)
                : TaskNames.of(method, options.key());
    }

    /** Adds the label of a task, and its key if the name has only a hash of the key. */
    static TaskEnvelope addTo(TaskEnvelope envelope, String name, TaskOptions options, JobRegistry registry) {
        String key = options.key();
        registry.tasks().indexLabel(name, options.label());
        return envelope.withTexts(
                options.label(), key == null || TaskNames.keyOf(name) != null ? null : StoredLabels.of(key));
    }
}
