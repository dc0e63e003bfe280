package dev.inlay.component.postgres.internal;

import dev.inlay.error.StateError;
import dev.inlay.internal.sql.Row;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How the two versions of Dapr's component keep a value. In the fragments of SQL, {@code t} is the table. */
enum ValueLayout {

    /** JSON as {@code jsonb}, other bytes as a string in base64. The ETag is the transaction that wrote the row. */
    V1("t.xmin::text", "expiredate", "t.value::text", "t.isbinary") {
        @Override
        String valueColumns() {
            return "value, isbinary";
        }

        @Override
        String values(String bytes, String isBinary) {
            return "convert_from(" + bytes + ", 'UTF8')::jsonb, " + isBinary;
        }

        @Override
        String touch() {
            return "updatedate = now()";
        }

        @Override
        String bytes() {
            return "case when t.isbinary then decode(t.value #>> '{}', 'base64') else convert_to(t.value::text, 'UTF8') end";
        }

        @Override
        byte[] encode(StateValue value) {
            return value.json()
                    ? value.bytes()
                    : ('"' + Base64.getEncoder().encodeToString(value.bytes()) + '"')
                            .getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        StateValue decode(Row row) {
            String json = row.require(0, String.class);
            if (!Boolean.TRUE.equals(row.get(1, Boolean.class))) {
                return StateValue.json(json.getBytes(StandardCharsets.UTF_8));
            }
            if (!json.startsWith("\"")) {
                throw damaged(null);
            }
            try {
                return StateValue.raw(Base64.getDecoder().decode(json.substring(1, json.length() - 1)));
            } catch (IllegalArgumentException e) {
                throw damaged(e);
            }
        }

        private StateStoreException damaged(@Nullable Throwable cause) {
            return new StateStoreException(
                    StateError.GET, "the row is marked as binary, but its value is no string in base64", cause);
        }

        @Override
        String canonicalEtag(String key, String etag) {
            try {
                return Integer.toUnsignedString(Integer.parseUnsignedInt(etag));
            } catch (NumberFormatException e) {
                throw new InvalidEtagException(key, etag, "the number that a read has returned", e);
            }
        }
    },

    /** The bytes as they are. The ETag is a random UUID. */
    V2("t.etag::text", "expires_at", "t.value", "true") {
        @Override
        String valueColumns() {
            return "value";
        }

        @Override
        String values(String bytes, String isBinary) {
            return bytes;
        }

        @Override
        String touch() {
            return "updated_at = now(), etag = gen_random_uuid()";
        }

        @Override
        String bytes() {
            return "t.value";
        }

        @Override
        byte[] encode(StateValue value) {
            return value.bytes();
        }

        @Override
        StateValue decode(Row row) {
            return StateValue.raw(row.require(0, byte[].class));
        }

        /** As in Dapr, a malformed one is a mismatch. */
        @Override
        String canonicalEtag(String key, String etag) {
            return UUID_TEXT.matcher(etag).matches() ? etag.toLowerCase(Locale.ROOT) : "";
        }
    };

    private static final Pattern UUID_TEXT = Pattern.compile("[-\\p{XDigit}]{36}");

    /** The ETag as text. */
    final String etag;

    /** The name of the column. */
    final String expiry;

    /** The two columns that {@link #decode} reads. */
    final String content;

    final String isBinary;

    ValueLayout(String etag, String expiry, String content, String isBinary) {
        this.etag = etag;
        this.expiry = expiry;
        this.content = content;
        this.isBinary = isBinary;
    }

    /** The columns that hold a value. */
    abstract String valueColumns();

    /** What they get, from expressions for the result of {@link #encode} and for whether the value is not JSON. */
    abstract String values(String bytes, String isBinary);

    /** What else an update assigns. */
    abstract String touch();

    /** The bytes that {@link #decode} returns. */
    abstract String bytes();

    abstract byte[] encode(StateValue value);

    /** @throws StateStoreException if the row is damaged */
    abstract StateValue decode(Row row);

    /**
     * The ETag as {@link #etag} has it.
     *
     * @throws InvalidEtagException if it is malformed
     */
    abstract String canonicalEtag(String key, String etag);

    /**
     * Whether the row has not expired. In a transaction of the application, {@code now()} would be its beginning. No index can answer
     * this form: with few statistics, the planner would read all rows by the index of the expiry, instead of a few by their keys.
     */
    String isAlive() {
        return "coalesce(t." + expiry + " >= statement_timestamp(), true)";
    }
}
