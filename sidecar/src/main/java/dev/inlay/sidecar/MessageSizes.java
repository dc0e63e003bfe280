package dev.inlay.sidecar;

import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.process.internal.flag.Quantity;

/**
 * The limits for the size of messages.
 *
 * @param body the maximum size of a body in bytes
 * @param readBuffer the maximum size of the head of an HTTP request in bytes
 */
record MessageSizes(int body, int readBuffer) {

    private static final int DEFAULT_BODY = 4 << 20;
    private static final int DEFAULT_READ_BUFFER = 4 << 10;

    /**
     * Reads the limits from the flags. Zero and negative values select the default.
     *
     * @throws InvalidOptionException if a value is not a quantity
     */
    static MessageSizes of(ParsedFlags flags) {
        return new MessageSizes(
                size(flags, "max-body-size", "dapr-http-max-request-size", 1 << 20, DEFAULT_BODY),
                size(flags, "read-buffer-size", "dapr-http-read-buffer-size", 1 << 10, DEFAULT_READ_BUFFER));
    }

    private static int size(ParsedFlags flags, String flag, String oldFlag, long oldUnit, int defaultSize) {
        long size = !flags.isSet(flag) && flags.isSet(oldFlag)
                ? flags.number(oldFlag) * oldUnit
                : quantity(flag, flags.text(flag));
        return size > 0 ? (int) Math.min(size, Integer.MAX_VALUE) : defaultSize;
    }

    private static long quantity(String flag, String text) {
        try {
            return Quantity.bytes(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidOptionException(
                    "Failed to parse flags: invalid value for '" + flag + "' option: " + e.getMessage());
        }
    }
}
