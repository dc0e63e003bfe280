package dev.inlay.internal.job.model;

import dev.inlay.job.OnDuplicate;
import org.jspecify.annotations.Nullable;

/** The options of a task that are entries in {@linkplain DataTypes the type of its data}, and so pass through every outbox and move. */
public final class TaskData {

    private static final String CONCURRENCY_KEY = "inlay.concurrency";
    private static final String ON_DUPLICATE = "inlay.duplicate";

    private TaskData() {}

    /** @param stored a result of {@link TaskNames#concurrencyKey}; null for none */
    public static String withConcurrencyKey(String type, @Nullable String stored) {
        return stored == null ? type : DataTypes.withEntry(type, CONCURRENCY_KEY, stored);
    }

    public static @Nullable String concurrencyKeyOf(String type) {
        return DataTypes.entryOf(type, CONCURRENCY_KEY);
    }

    public static String withOnDuplicate(String type, OnDuplicate choice) {
        return choice == OnDuplicate.DROP ? type : DataTypes.withEntry(type, ON_DUPLICATE, choice.name());
    }

    /** Whether Dapr's scheduler would ignore an option. */
    public static boolean hasOptions(String type) {
        return concurrencyKeyOf(type) != null || onDuplicateOf(type) != OnDuplicate.DROP;
    }

    public static OnDuplicate onDuplicateOf(String type) {
        String choice = DataTypes.entryOf(type, ON_DUPLICATE);
        return choice == null ? OnDuplicate.DROP : OnDuplicate.valueOf(choice);
    }
}
