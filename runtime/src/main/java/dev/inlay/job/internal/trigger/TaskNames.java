package dev.inlay.job.internal.trigger;

import dev.inlay.internal.text.Sha256;
import dev.inlay.message.RandomIds;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names of background tasks: {@code inlay.task:<method>:<id>}. A scheduler finds the method of a task without knowing the application. */
public final class TaskNames {

    public static final String PREFIX = "inlay.task:";

    private static final String KEY = "key.";
    private static final String HASHED_KEY = "key-sha256.";
    private static final Pattern READABLE_KEY = Pattern.compile("[\\w.-]{1,100}");

    private TaskNames() {}

    /** @param key null for a new name */
    public static String of(String method, @Nullable String key) {
        if (key == null) {
            return PREFIX + method + ":" + RandomIds.uuid();
        }
        return PREFIX + method + ":" + (READABLE_KEY.matcher(key).matches() ? KEY + key : HASHED_KEY + Sha256.hex(key));
    }

    /** Null if the job is no task. */
    public static @Nullable String methodOf(String job) {
        int end = job.startsWith(PREFIX) ? job.lastIndexOf(':') : -1;
        return end > PREFIX.length() ? job.substring(PREFIX.length(), end) : null;
    }

    /** Whether other tasks can get the same name. */
    public static boolean hasKey(String task) {
        int id = task.lastIndexOf(':') + 1;
        return task.startsWith(KEY, id) || task.startsWith(HASHED_KEY, id);
    }
}
