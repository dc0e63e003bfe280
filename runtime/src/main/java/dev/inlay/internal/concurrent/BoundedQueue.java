package dev.inlay.internal.concurrent;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A FIFO queue with a {@link QueueLimit}, from which any entry can be removed in constant time. Not thread-safe. */
public final class BoundedQueue<E extends BoundedQueue.Sized> {

    /** An entry, which is compared by identity. */
    public interface Sized {
        long bytes();
    }

    private final String name;
    private final QueueLimit limit;
    private final Set<E> entries = new LinkedHashSet<>();
    private long bytes;
    private boolean isClosed;

    public BoundedQueue(String name, QueueLimit limit) {
        this.name = name;
        this.limit = limit;
    }

    /** Adds an entry and returns null, or returns why it is rejected. */
    public @Nullable RejectedExecutionException offer(E entry) {
        if (isClosed) {
            return closed();
        }
        if (limit.isExceeded(entries.size(), bytes, entry.bytes())) {
            return limit.rejection(name, entries.size(), bytes);
        }
        add(entry);
        return null;
    }

    /** Adds an entry even if the queue is full or closed. */
    void add(E entry) {
        entries.add(entry);
        bytes += entry.bytes();
    }

    public @Nullable E poll() {
        if (entries.isEmpty()) {
            return null;
        }
        Iterator<E> first = entries.iterator();
        E entry = first.next();
        first.remove();
        bytes -= entry.bytes();
        return entry;
    }

    public void remove(E entry) {
        if (entries.remove(entry)) {
            bytes -= entry.bytes();
        }
    }

    /** The entries, which stay in the queue. */
    public Stream<E> stream() {
        return entries.stream();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Rejects further entries. Those in the queue stay. */
    public void close() {
        isClosed = true;
    }

    public boolean isClosed() {
        return isClosed;
    }

    public RejectedExecutionException closed() {
        return new RejectedExecutionException(name + " is closed");
    }
}
