package dev.inlay.internal.cluster.mailbox;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/** What a mailbox knows of its exchange with one other mailbox. Belongs to the worker of the mailbox. */
final class Link {

    /** That of the other mailbox. */
    final String address;

    /** The calls of this mailbox that wait for a response, by their numbers. */
    final Map<Long, OutgoingCall> calls = new HashMap<>();

    /** The calls of the other mailbox that run here, by their numbers. */
    final Map<Long, Disposable> served = new HashMap<>();

    /** The sequence of the last row to the other mailbox. */
    long written;

    /** The sequence of the last row from it. No row is read twice, even if the database restores it. */
    long read;

    /** Whether the other mailbox has announced that it makes calls. */
    boolean isCalling;

    /** Whether the member list no longer has the address. */
    boolean isGone;

    /** Each is run once all rows have been read that existed when it was added. */
    final Queue<Runnable> whenRead = new ArrayDeque<>();

    private @Nullable ByteArrayOutputStream parts;
    private long partBytes;

    Link(String address) {
        this.address = address;
    }

    boolean needsPolling() {
        return !whenRead.isEmpty() || (!isGone && (isCalling || !calls.isEmpty()));
    }

    /** Keeps the payload of a {@link Frame.Type#PART}, unless its message exceeds the limit. */
    void addPart(byte[] payload, long maxBytes) {
        partBytes += payload.length;
        if (partBytes > maxBytes) {
            parts = null;
            return;
        }
        if (parts == null) {
            parts = new ByteArrayOutputStream();
        }
        parts.writeBytes(payload);
    }

    /** The message that ends with this payload; null if it exceeds the limit. */
    byte @Nullable [] complete(byte[] payload, long maxBytes) {
        if (partBytes == 0) {
            return payload;
        }
        addPart(payload, maxBytes);
        byte[] whole = parts == null ? null : parts.toByteArray();
        parts = null;
        partBytes = 0;
        return whole;
    }
}
