package dev.inlay.internal.job.client;

import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.job.model.DataTypes;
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

    /** Returns the type of the task's data with its label, and with its key if the name has only a hash of the key. */
    static String addTo(String dataType, String name, TaskOptions options, JobRegistry registry) {
        String key = options.key();
        String label = options.label();
        String type = key == null || TaskNames.keyOf(name) != null
                ? dataType
                : DataTypes.withEntry(dataType, TaskText.KEY, StoredLabels.of(key));
        if (label != null) {
            type = DataTypes.withEntry(type, TaskText.LABEL, label);
            registry.tasks().indexLabel(name, type);
        }
        return type;
    }
}
