package dev.inlay.spring.internal.serving;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection in memory, which behaves as that of a non-blocking socket. Each end can have one callback waiting; it
 * runs once, on the thread that ends the wait. Thread-safe.
 */
final class MemoryPipe {

    /** The unread bytes at which a writer has to wait. */
    static final int CAPACITY = 64 << 10;

    private static final byte[] EMPTY = {};

    private byte[] bytes = EMPTY;
    private int start;
    private int end;

    private boolean isWriterClosed;
    private boolean isReaderClosed;
    private boolean isBroken;

    private @Nullable Runnable reader;
    private @Nullable Runnable writer;

    /**
     * Copies as many bytes as there is room for, and returns their number.
     *
     * @param capacity {@link #CAPACITY}, or more for a writer that cannot wait
     */
    int write(ByteBuffer source, int capacity) throws IOException {
        int count;
        synchronized (this) {
            if (isWriterClosed) {
                throw new ClosedChannelException();
            } else if (isReaderClosed) {
                return discard(source);
            }
            count = Math.max(0, Math.min(source.remaining(), capacity - size()));
            makeRoom(count, capacity);
            source.get(bytes, end, count);
            end += count;
        }
        wakeReader();
        return count;
    }

    /** A socket takes one write before it learns that the other end has closed. Spring recognizes a lost client by the message. */
    private int discard(ByteBuffer source) throws IOException {
        if (isBroken) {
            throw new IOException("Broken pipe");
        }
        int count = source.remaining();
        source.position(source.limit());
        isBroken = count > 0;
        return count;
    }

    private void makeRoom(int count, int capacity) {
        if (end + count > bytes.length) {
            int size = size();
            bytes = Arrays.copyOfRange(bytes, start, start + Math.max(size + count, Math.min(2 * size, capacity)));
            start = 0;
            end = size;
        }
    }

    /** Removes up to this many bytes, which may be none. Returns null at the end of the stream. */
    @Nullable ByteBuffer read(int max) {
        ByteBuffer part;
        synchronized (this) {
            if (size() == 0 && isClosed()) {
                return null;
            }
            int count = Math.min(max, size());
            // Later writes append or take a new array, so these bytes do not change.
            part = ByteBuffer.wrap(bytes, start, count);
            start += count;
            if (size() == 0) {
                clear();
            }
        }
        wakeWriter();
        return part;
    }

    /** Calls back when there are bytes to read or an end has closed, which may be at once. */
    void whenReadable(Runnable callback) {
        synchronized (this) {
            reader = callback;
        }
        wakeReader();
    }

    /** Calls back when there is room or an end has closed, which may be at once. */
    void whenWritable(Runnable callback) {
        synchronized (this) {
            writer = callback;
        }
        wakeWriter();
    }

    /** The reader still gets what has been written. */
    void closeWriter() {
        synchronized (this) {
            isWriterClosed = true;
        }
        wakeReader();
        wakeWriter();
    }

    /** Discards what has not been read. */
    void closeReader() {
        synchronized (this) {
            isReaderClosed = true;
            isBroken |= size() > 0;
            clear();
        }
        wakeReader();
        wakeWriter();
    }

    private void wakeReader() {
        Runnable callback;
        synchronized (this) {
            callback = reader;
            if (callback == null || (size() == 0 && !isClosed())) {
                return;
            }
            reader = null;
        }
        callback.run();
    }

    private void wakeWriter() {
        Runnable callback;
        synchronized (this) {
            callback = writer;
            // Half of the capacity, so that the two threads do not take turns for every few bytes.
            if (callback == null || (size() > CAPACITY / 2 && !isClosed())) {
                return;
            }
            writer = null;
        }
        callback.run();
    }

    private int size() {
        return end - start;
    }

    private boolean isClosed() {
        return isWriterClosed || isReaderClosed;
    }

    private void clear() {
        bytes = EMPTY;
        start = 0;
        end = 0;
    }
}
