package dev.inlay.internal.job.model;

import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.text.Sha256;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names of background tasks: {@code inlay.task:<method>:<id>}. A scheduler finds the method of a task without knowing the application. */
public final class TaskNames {

    public static final String PREFIX = "inlay.task:";

    private static final String KEY = "key.";
    private static final String HASHED_KEY = "key-sha256.";
    private static final String LABEL = "label.";
    private static final Pattern READABLE_KEY = Pattern.compile("[\\w.-]{1,100}");

    private TaskNames() {}

    /** @param key null for a new name */
    public static String of(String method, @Nullable String key) {
        if (key == null) {
            return PREFIX + method + ":" + RandomIds.uuid();
        }
        return PREFIX + method + ":" + (READABLE_KEY.matcher(key).matches() ? KEY + key : HASHED_KEY + Sha256.hex(key));
    }

    /** A concurrency key as it is stored: short, and without a character that has a meaning in a target or in JSON. */
    public static String concurrencyKey(String key) {
        return READABLE_KEY.matcher(key).matches() ? key : "~" + Sha256.hex(key);
    }

    /** Whether {@link #concurrencyKey} can return this text. */
    public static boolean isConcurrencyKey(String stored) {
        return READABLE_KEY
                .matcher(stored.startsWith("~") ? stored.substring(1) : stored)
                .matches();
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

    /** A new name for a task with a label and without a key. */
    public static String withLabel(String method, String label) {
        return withTag(method, SearchTags.of(label)) + "." + RandomIds.uuid();
    }

    /** What the names of {@link #withLabel} begin with if the tag of their label begins with this one. */
    public static String withTag(String method, String tag) {
        return prefixOf(method) + LABEL + tag;
    }

    /** What the names of all tasks of a method begin with. */
    public static String prefixOf(String method) {
        return PREFIX + method + ":";
    }

    /** Null unless the job is a task whose name has its key as it was given. */
    public static @Nullable String keyOf(String job) {
        String id = idOf(job);
        return methodOf(job) != null && id.startsWith(KEY) ? id.substring(KEY.length()) : null;
    }

    /** The {@linkplain SearchTags tag} of the key or the label that a name has, or else that of the name. It is the same for all methods. */
    public static String tagOf(String job) {
        String id = idOf(job);
        int end = LABEL.length() + SearchTags.LENGTH;
        if (id.startsWith(LABEL)
                && id.length() > end
                && id.substring(LABEL.length(), end).matches("[0-9a-f]+")) {
            return id.substring(LABEL.length(), end);
        }
        return SearchTags.of(Objects.requireNonNullElse(keyOf(job), id));
    }

    private static String idOf(String job) {
        return job.startsWith(PREFIX) ? job.substring(job.lastIndexOf(':') + 1) : job;
    }
}
