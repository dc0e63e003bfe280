package dev.inlay.component.mysql;

import java.nio.charset.StandardCharsets;

/** Checks names before the server would cut them, or refuse them with the name of a column. */
final class ByteLimits {

    private ByteLimits() {}

    /** @throws IllegalArgumentException if the text has more bytes in UTF-8 */
    static void check(String subject, String text, int limit) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > limit) {
            throw new IllegalArgumentException(
                    subject + " has " + bytes + " bytes (expected: at most " + limit + " in MySQL)");
        }
    }
}
