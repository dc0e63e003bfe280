package dev.inlay.job.internal.run;

import dev.inlay.job.internal.store.SchedulerDocuments;
import dev.inlay.scheduler.JobData;
import java.util.HashMap;
import java.util.Map;

/** Keeps the context of a job's creator in the type of its data. Every scheduler stores that, and no handler gets it as part of the data. */
public final class DataTypes {

    private static final String WITH_CONTEXT = "inlay.dev/context;";

    private DataTypes() {}

    /** The type of plain bytes if there is no context. */
    public static String withContext(Map<String, String> context) {
        return context.isEmpty() ? "" : WITH_CONTEXT + SchedulerDocuments.encode(context);
    }

    /** The data as the APIs and the routes of an application show them. */
    public static JobData withoutContext(JobData data) {
        return data.type().startsWith(WITH_CONTEXT) ? new JobData("", data.value()) : data;
    }

    static Map<String, String> contextOf(String type) {
        if (!type.startsWith(WITH_CONTEXT)) {
            return Map.of();
        }
        Map<?, ?> stored = SchedulerDocuments.decode("context", type.substring(WITH_CONTEXT.length()), Map.class);
        Map<String, String> context = new HashMap<>();
        stored.forEach((name, value) -> context.put(String.valueOf(name), String.valueOf(value)));
        return context;
    }
}
