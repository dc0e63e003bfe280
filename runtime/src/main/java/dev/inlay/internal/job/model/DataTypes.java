package dev.inlay.internal.job.model;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.schedule.JobData;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the context of a job's creator, and the stamp of a task's call, in the type of its data. Every scheduler stores that, and no handler gets it as part of the data. */
public final class DataTypes {

    private static final String WITH_CONTEXT = TypeEntries.PREFIX;

    /** The stamp is the first entry of the context, which a release without stamps skips. */
    private static final String STAMP = "call";

    private static final String WITH_STAMP = WITH_CONTEXT + "{\"" + STAMP + "\":\"";

    /** What the names of the entries begin with that describe the task, and so are no part of the context. */
    private static final String OWN = "inlay.";

    private static final String ENCRYPTED = OWN + "encrypted";

    private DataTypes() {}

    /**
     * @param type a result of {@link #withContext}
     * @param stamp needs no escapes in JSON
     */
    public static String withStamp(String type, String stamp) {
        return WITH_STAMP + stamp + (type.isEmpty() ? "\"}" : "\"," + type.substring(WITH_CONTEXT.length() + 1));
    }

    public static @Nullable String stampOf(String type) {
        int end = endOfStamp(type);
        return end < 0 ? null : type.substring(WITH_STAMP.length(), end);
    }

    private static int endOfStamp(String type) {
        return type.startsWith(WITH_STAMP) ? type.indexOf('"', WITH_STAMP.length()) : -1;
    }

    /**
     * Adds an entry before the context, because a list reads only the beginning of a type.
     *
     * @param type a result of {@link #withContext} or of this method
     * @param name begins with {@code inlay.}
     */
    public static String withEntry(String type, String name, String value) {
        String entry = SchedulerDocuments.encode(Map.of(name, value));
        return type.isEmpty()
                ? WITH_CONTEXT + entry
                : WITH_CONTEXT + entry.substring(0, entry.length() - 1) + ","
                        + type.substring(WITH_CONTEXT.length() + 1);
    }

    /** Null if the type has no such entry. */
    public static @Nullable String entryOf(String type, String name) {
        return TypeEntries.find(type, name);
    }

    private static Map<?, ?> entries(String type) {
        return SchedulerDocuments.decode("context", type.substring(WITH_CONTEXT.length()), Map.class);
    }

    /** The type of plain bytes if there is no context. */
    public static String withContext(Map<String, String> context) {
        return context.isEmpty() ? "" : WITH_CONTEXT + SchedulerDocuments.encode(context);
    }

    /** Replaces the context by one entry with its ciphertext. The other entries stay, because the scheduler reads them. */
    public static String withEncryptedContext(String type, Keyring keys) {
        Map<String, String> context = keys.encrypts() ? contextOf(type) : Map.of();
        if (context.isEmpty()) {
            return type;
        }
        Map<Object, Object> entries = new LinkedHashMap<>(entries(type));
        entries.keySet().removeAll(context.keySet());
        entries.put(ENCRYPTED, keys.encrypt(SchedulerDocuments.encode(context)));
        return WITH_CONTEXT + SchedulerDocuments.encode(entries);
    }

    /** Reverses {@link #withEncryptedContext}. */
    public static String withPlainContext(String type, Keyring keys) {
        String encrypted = entryOf(type, ENCRYPTED);
        if (encrypted == null) {
            return type;
        }
        Map<Object, Object> entries = new LinkedHashMap<>(entries(type));
        entries.remove(ENCRYPTED);
        entries.putAll(entries(WITH_CONTEXT + keys.decrypt(encrypted)));
        return WITH_CONTEXT + SchedulerDocuments.encode(entries);
    }

    /** The data as the APIs and the routes of an application show them. */
    public static JobData withoutContext(JobData data) {
        return data.type().startsWith(WITH_CONTEXT) ? new JobData("", data.value()) : data;
    }

    public static Map<String, String> contextOf(String type) {
        if (!type.startsWith(WITH_CONTEXT) || endOfStamp(type) == type.length() - 2) {
            return Map.of();
        }
        Map<String, String> context = new HashMap<>();
        entries(type).forEach((name, value) -> context.put(String.valueOf(name), String.valueOf(value)));
        context.keySet().removeIf(name -> name.equals(STAMP) || name.startsWith(OWN));
        return context;
    }
}
