package dev.inlay.spring.internal.message;

import java.nio.ByteBuffer;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBuffer;

/**
 * Converts Spring's {@link DataBuffer}s to byte buffers and arrays. Each method takes ownership of the buffer: a pooled
 * buffer is copied and released, the memory of a heap buffer is used without copying.
 */
public final class DataBuffers {

    private DataBuffers() {}

    /** Returns the readable bytes. */
    public static ByteBuffer toByteBuffer(DataBuffer buffer) {
        if (buffer instanceof DefaultDataBuffer onHeap) {
            return onHeap.getNativeBuffer();
        }
        return ByteBuffer.wrap(copyAndRelease(buffer));
    }

    /** Returns the readable bytes as an array that is not modified afterwards. */
    public static byte[] toBytes(DataBuffer buffer) {
        if (buffer instanceof DefaultDataBuffer onHeap) {
            ByteBuffer bytes = onHeap.getNativeBuffer();
            if (bytes.hasArray()
                    && bytes.arrayOffset() == 0
                    && bytes.position() == 0
                    && bytes.array().length == bytes.remaining()) {
                return bytes.array();
            }
        }
        return copyAndRelease(buffer);
    }

    private static byte[] copyAndRelease(DataBuffer buffer) {
        try {
            byte[] bytes = new byte[buffer.readableByteCount()];
            buffer.read(bytes);
            return bytes;
        } finally {
            DataBufferUtils.release(buffer);
        }
    }
}
