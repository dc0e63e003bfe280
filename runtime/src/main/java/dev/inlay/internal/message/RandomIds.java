package dev.inlay.internal.message;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Ids that need to be unique but not secret. Unlike {@link UUID#randomUUID()}, they never wait for the system. */
public final class RandomIds {

    private RandomIds() {}

    /** A random UUID, version 4. */
    public static String uuid() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long high = (random.nextLong() & ~0xF000L) | 0x4000L;
        long low = (random.nextLong() & ~(0xC0L << 56)) | (0x80L << 56);
        return new UUID(high, low).toString();
    }
}
