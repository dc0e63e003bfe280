package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The limit of PostgreSQL on the names of tables, indexes and channels. It cuts longer ones without an error. */
final class Identifiers {

    private static final int MAX_BYTES = 63;

    private Identifiers() {}

    /** The name as the server keeps it. */
    static String truncate(String name) {
        CharBuffer characters = CharBuffer.wrap(name);
        StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(MAX_BYTES), true);
        return name.substring(0, characters.position());
    }

    /**
     * Checks that tables or indexes still have different names when these are cut.
     *
     * @param prefix what they begin with, which may include a schema
     * @throws InvalidComponentException otherwise
     */
    static void checkDistinct(String field, String prefix, List<String> suffixes) {
        String own = prefix.substring(prefix.indexOf('.') + 1);
        if (suffixes.stream().map(suffix -> truncate(own + suffix)).distinct().count() < suffixes.size()) {
            int longest = suffixes.stream().mapToInt(String::length).max().orElse(0);
            throw new InvalidComponentException(
                    "metadata field '" + field + "' is too long: PostgreSQL cuts names after " + MAX_BYTES
                            + " bytes (expected: at most " + (MAX_BYTES - longest) + " bytes after the schema)");
        }
    }
}
