package dev.inlay.process.internal.flag;

import dev.inlay.internal.text.ByteSizes;

/** Parses sizes in the format of Kubernetes quantities: {@code 4Mi}, {@code 500k}, {@code 1e6}, {@code 1.5Gi}. */
public final class Quantity {

    private Quantity() {}

    /**
     * Parses a size in bytes.
     *
     * @throws IllegalArgumentException if the text is not a whole number of bytes
     */
    public static long bytes(String text) {
        return ByteSizes.bytes(text);
    }
}
