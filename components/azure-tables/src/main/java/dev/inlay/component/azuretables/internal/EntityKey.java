package dev.inlay.component.azuretables.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.text.Sha256;
import java.util.regex.Pattern;

/** Where a key is in the table: its prefix is the partition key, and the rest is the row key. */
record EntityKey(String partition, String row) {

    private static final String SEPARATOR = "||";
    private static final Pattern ILLEGAL = Pattern.compile("[/\\\\#?\\x00-\\x1f\\x7f-\\x9f]");
    private static final int MAX_CHARACTERS = 1024;
    private static final int MAX_COSMOS_ROW_BYTES = 254;

    /** Dapr puts all keys with several separators into one entity, so that they overwrite each other. Here each has its own. */
    static EntityKey of(String key, boolean isCosmos) {
        int separator = key.indexOf(SEPARATOR);
        if (separator < 0) {
            return new EntityKey(legal(key, false), isCosmos ? "_dapr_empty_row_key_value_" : "");
        }
        String row = key.substring(separator + SEPARATOR.length());
        return new EntityKey(
                legal(key.substring(0, separator), false),
                legal(row, isCosmos && row.getBytes(UTF_8).length > MAX_COSMOS_ROW_BYTES));
    }

    /** No part that Dapr writes has a separator, so a hash cannot be taken for one. */
    private static String legal(String part, boolean isTooLong) {
        return isTooLong
                        || part.length() > MAX_CHARACTERS
                        || part.startsWith(SEPARATOR)
                        || ILLEGAL.matcher(part).find()
                ? SEPARATOR + Sha256.hex(part)
                : part;
    }
}
