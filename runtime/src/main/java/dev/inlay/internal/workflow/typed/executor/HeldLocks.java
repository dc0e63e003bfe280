package dev.inlay.internal.workflow.typed.executor;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Finds a lock of the JDK that this thread holds on a workflow or one of its fields. A list of all locks would stop the whole JVM. */
final class HeldLocks {

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    if (!field.getType().isPrimitive() && !field.isSynthetic() && field.trySetAccessible()) {
                        fields.add(field);
                    }
                }
            }
            return List.copyOf(fields);
        }
    };

    private HeldLocks() {}

    /** Describes the first one; null if there is none. */
    static @Nullable String of(Object workflow) {
        if (Thread.holdsLock(workflow) || Thread.holdsLock(workflow.getClass())) {
            return "in a synchronized method or block";
        }
        for (Field field : FIELDS.get(workflow.getClass())) {
            Object value = read(field, workflow);
            if (value != null && Thread.holdsLock(value)) {
                return "while it is synchronized on its field " + field.getName();
            } else if (isLocked(value)) {
                return "while it holds the lock in its field " + field.getName();
            }
        }
        return null;
    }

    private static boolean isLocked(@Nullable Object value) {
        return (value instanceof ReentrantLock lock && lock.isHeldByCurrentThread())
                || (value instanceof ReentrantReadWriteLock both
                        && (both.isWriteLockedByCurrentThread() || both.getReadHoldCount() > 0));
    }

    private static @Nullable Object read(Field field, Object workflow) {
        try {
            return field.get(workflow);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the field " + field.getName() + " was accessible before", e);
        }
    }
}
