package dev.inlay.internal.cluster.mailbox;

import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A message between two mailboxes, or a part of one. A {@link Row} has a byte with the version of the format, and then frames: each has a
 * byte for its type, eight for the call, four for the length, and its payload.
 *
 * @param call the number that the caller has given the call
 */
record Frame(Type type, long call, byte[] payload) {

    /** The ordinal is stored, so add types only at the end. */
    enum Type {
        /** Precedes the payload of the next frame. */
        PART,
        /** A request for one {@link #RESULT}. */
        CALL,
        /** A request for any number of {@link #ITEM}s and an {@link #END}. */
        OPEN,
        CANCEL,
        RESULT,
        ITEM,
        END,
        /** The request was not executed, and may be sent again. The payload is the reason. */
        REFUSED,
        /** The call has failed for good. The payload is the reason. */
        FAILED
    }

    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;

    /** A batch ends with the frame that reaches this size, so a row has less than twice as much. */
    static final int MAX_BYTES = MailboxStore.MAX_ROW_BYTES / 2;

    private static final int MAX_PAYLOAD_BYTES = MAX_BYTES - HEADER_BYTES;
    private static final List<Type> TYPES = List.of(Type.values());

    static Frame of(Type type, long call, String text) {
        return new Frame(type, call, text.getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        return new String(payload, StandardCharsets.UTF_8);
    }

    int bytes() {
        return HEADER_BYTES + payload.length;
    }

    /** Frames of at most {@link #MAX_BYTES}, of which the last has this type. */
    List<Frame> split() {
        if (payload.length <= MAX_PAYLOAD_BYTES) {
            return List.of(this);
        }
        List<Frame> parts = new ArrayList<>();
        for (int from = 0; from < payload.length; ) {
            int to = from + Math.min(MAX_PAYLOAD_BYTES, payload.length - from);
            parts.add(new Frame(to == payload.length ? type : Type.PART, call, Arrays.copyOfRange(payload, from, to)));
            from = to;
        }
        return parts;
    }

    static byte[] write(List<Frame> frames) {
        ByteBuffer row =
                ByteBuffer.allocate(1 + frames.stream().mapToInt(Frame::bytes).sum());
        row.put(VERSION);
        for (Frame frame : frames) {
            row.put((byte) TYPES.indexOf(frame.type))
                    .putLong(frame.call)
                    .putInt(frame.payload.length)
                    .put(frame.payload);
        }
        return row.array();
    }

    /** @throws IllegalArgumentException if the bytes are not from {@link #write} */
    static List<Frame> read(byte[] bytes) {
        ByteBuffer row = ByteBuffer.wrap(bytes);
        check(row.hasRemaining() && row.get() == VERSION);
        List<Frame> frames = new ArrayList<>();
        while (row.hasRemaining()) {
            check(row.remaining() >= HEADER_BYTES);
            int type = row.get();
            long call = row.getLong();
            int length = row.getInt();
            check(type >= 0 && type < TYPES.size() && length >= 0 && length <= row.remaining());
            byte[] payload = new byte[length];
            row.get(payload);
            frames.add(new Frame(TYPES.get(type), call, payload));
        }
        return frames;
    }

    private static void check(boolean isValid) {
        if (!isValid) {
            throw new IllegalArgumentException("a row of the mailbox table has an unknown format");
        }
    }
}
