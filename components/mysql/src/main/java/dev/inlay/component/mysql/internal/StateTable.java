package dev.inlay.component.mysql.internal;

import dev.inlay.error.StateError;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlRows;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements on the state table. All methods block.
 *
 * <p>In a table that Dapr has created, {@code id = ?} also finds a key in another case, with other accents or with trailing spaces. So each
 * statement compares the bytes as well, and a write that would replace the value of another key is refused.
 */
final class StateTable {

    static final int PAGE_ROWS = 1_000;

    /** Larger values of a bulk read are read one by one, so that a page has at most 4 MiB. */
    private static final int MAX_VALUE_IN_PAGE = 16 << 10;

    /** What a statement has beside its value, with the longest key twice. */
    private static final int STATEMENT_BYTES = 8 << 10;

    /** In seconds since 1970, because a session of the application may have a time zone with an hour that occurs twice. */
    private static final String IS_EXPIRED =
            "(expiredate IS NOT NULL AND COALESCE(UNIX_TIMESTAMP(expiredate), 0) <= UNIX_TIMESTAMP())";

    static final String IS_LIVE = "(NOT " + IS_EXPIRED + ")";
    private static final String KEY_BYTES = "CAST(CONVERT(id USING utf8mb4) AS BINARY)";
    private static final String HAS_KEY = "id = ? AND " + KEY_BYTES + " = CAST(? AS BINARY)";
    private static final String HAS_ETAG = "CAST(eTag AS BINARY) = CAST(? AS BINARY) AND " + IS_LIVE;
    static final String COLUMNS = " (value, isbinary, eTag, expiredate, id)";
    static final String OTHER_COLUMNS = "isbinary, eTag, UNIX_TIMESTAMP(expiredate), id";

    /** The beginning of a pattern, up to its first wildcard. */
    private static final Pattern LITERAL = Pattern.compile("(?s)(?:[^%_\\\\]|\\\\.)++");

    private static final Pattern ESCAPED = Pattern.compile("(?s)\\\\.|!");

    private final String table;
    private final StateSchema schema;
    private final StateSchema.Columns columns;
    private final boolean countsFoundRows;
    private final String select;
    private final String upsert;
    private final String insertIfAbsent;

    /** @param column null if the value is too large for a page */
    record Entry(
            String key,
            @Nullable ValueColumn column,
            String etag,
            @Nullable Instant expiresAt) {

        StoredValue stored() {
            return new StoredValue(Objects.requireNonNull(column).value(), etag, expiresAt, Map.of());
        }
    }

    /** @param countsFoundRows whether the connections may; see {@link ServerAccess#countsFoundRows} */
    StateTable(StateSchema schema, StateSchema.Columns columns, boolean countsFoundRows) {
        this.countsFoundRows = countsFoundRows;
        this.table = "`" + schema.table() + "`";
        this.schema = schema;
        this.columns = columns;
        this.select = "SELECT value, " + OTHER_COLUMNS + " FROM " + table + " WHERE " + HAS_KEY + " AND " + IS_LIVE;
        this.upsert = insertOrReplaceIf(
                IS_EXPIRED + " OR " + KEY_BYTES + " = CAST(CONVERT(VALUES(id) USING utf8mb4) AS BINARY)");
        this.insertIfAbsent = insertOrReplaceIf(IS_EXPIRED);
    }

    /** A row of the {@link #COLUMNS}, from an expression for each. The server makes no JSON of a text that a driver has sent as bytes. */
    static String values(String json, String isBinary, String etag, String secondsToLive, String key) {
        return "(" + String.join(", ", MySqlKeys.asText(json), isBinary, etag, expiry(secondsToLive), key) + ")";
    }

    private static String expiry(String secondsToLive) {
        return "CURRENT_TIMESTAMP + INTERVAL " + secondsToLive + " SECOND";
    }

    /**
     * Assignments see the results of earlier ones, except in MariaDB's mode {@code SIMULTANEOUS_ASSIGNMENT}. In this order, none changes
     * the condition for a later one.
     */
    private String insertOrReplaceIf(String condition) {
        return "INSERT INTO " + table + COLUMNS + " VALUES " + values("?", "?", "?", "?", "?")
                + Stream.of("eTag", "value", "isbinary", "id", "expiredate")
                        .map(column -> "%1$s = IF(%2$s, VALUES(%1$s), %1$s)".formatted(column, condition))
                        .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    /** The row of a key, if it has one. */
    List<Entry> select(Session session, String key) throws SQLException {
        return find(session, select, key);
    }

    /** The rows of some keys; empty if one of the keys has characters that the table cannot compare. */
    Optional<List<Entry>> selectAll(Session session, List<String> keys) throws SQLException {
        String sql = "SELECT IF(LENGTH(value) <= " + MAX_VALUE_IN_PAGE + ", value, NULL), " + OTHER_COLUMNS + " FROM "
                + table + " WHERE id IN (" + String.join(", ", Collections.nCopies(keys.size(), "?")) + ") AND "
                + IS_LIVE;
        Set<String> wanted = Set.copyOf(keys);
        try {
            return Optional.of(session.query(sql, StateTable::entry, keys.toArray()).stream()
                    .filter(entry -> wanted.contains(entry.key()))
                    .toList());
        } catch (SQLException e) {
            return noneIfAboutCharacters(e, Optional.empty());
        }
    }

    /** Reads the value and then {@link #OTHER_COLUMNS}. */
    static Entry entry(Row row) {
        String value = row.get(0, String.class);
        Long expiry = row.get(3, Long.class);
        return new Entry(
                row.require(4, String.class),
                value == null ? null : new ValueColumn(value, Boolean.TRUE.equals(row.get(1, Boolean.class))),
                row.require(2, String.class),
                expiry == null || expiry == 0 ? null : Instant.ofEpochSecond(expiry));
    }

    /** Whether keys with the same beginning are neighbours in the index. */
    boolean findsKeysQuickly() {
        return columns.isExact();
    }

    /** A page of keys. The range is explicit: the one that MariaDB derives from {@code LIKE} ends before the emoji. */
    List<String> keysLike(Session session, String pattern, @Nullable String after) throws SQLException {
        Matcher literal = LITERAL.matcher(pattern);
        String first =
                findsKeysQuickly() && literal.lookingAt() ? literal.group().replaceAll("(?s)\\\\(.)", "$1") : null;
        String last = first == null
                ? null
                : first + Character.toString(Character.MAX_CODE_POINT).repeat(2);
        String sql = "SELECT id FROM " + table + " WHERE (? IS NULL OR id BETWEEN ? AND ?) AND (? IS NULL OR id > ?)"
                + " AND CONVERT(id USING utf8mb4) COLLATE utf8mb4_bin LIKE CONVERT(? USING utf8mb4) ESCAPE '!' AND "
                + IS_LIVE + " ORDER BY id LIMIT "
                + PAGE_ROWS;
        return session.query(
                sql, row -> row.require(0, String.class), first, first, last, after, after, withOwnEscapes(pattern));
    }

    /** Whether the backslash escapes by default depends on the SQL mode. */
    private static String withOwnEscapes(String pattern) {
        return ESCAPED.matcher(pattern)
                .replaceAll(match -> Matcher.quoteReplacement(
                        "!" + (match.group().equals("!") ? "!" : match.group().substring(1))));
    }

    /** The name, quoted. */
    String name() {
        return table;
    }

    StateSchema.Columns columns() {
        return columns;
    }

    /** Whether {@link #apply} needs only one statement. */
    boolean takesOneStatement(StoreOperation operation) {
        return !countsFoundRows
                || !(operation instanceof StoreSet set)
                || set.etag() != null
                || !isConditionalInsert(set);
    }

    private boolean isConditionalInsert(StoreSet set) {
        return set.concurrency() == Concurrency.FIRST_WRITE || !columns.isExact();
    }

    /** Whether {@link #apply} relies on strict mode and UTC: it computes or copies a time, or the table may lack a character. */
    boolean needsOwnSettings(StoreOperation operation) {
        return !columns.isExact()
                || (operation instanceof StoreSet set
                        && (secondsToLive(set) != null || (set.etag() == null && isConditionalInsert(set))));
    }

    /** Null for no expiry. The column has whole seconds, and the present one has begun. */
    static @Nullable Long secondsToLive(StoreSet set) {
        Duration ttl = set.ttl();
        return ttl == null || ttl.isZero() ? null : ttl.toSeconds() + 1;
    }

    /** Whether the key is short enough to have a row. */
    boolean canHold(String key) {
        return key.codePointCount(0, key.length()) <= columns.keyLength();
    }

    /**
     * Locks the key until the transaction ends.
     *
     * @throws UnexpectedValueException if it does not have this value
     */
    void require(Session session, ExpectedValue expected) throws SQLException {
        String key = expected.key();
        if (expected.value() == null) {
            lockEvenIfAbsent(session, key);
        }
        List<Entry> rows = find(session, select + " FOR UPDATE", key);
        if (!expected.matches(rows.isEmpty() ? null : rows.get(0).stored())) {
            throw new UnexpectedValueException(expected);
        }
    }

    /** Only rows can be locked. One that this transaction has inserted and deleted keeps others waiting, too. */
    void lockEvenIfAbsent(Session session, String key) throws SQLException {
        checkLength(key);
        write(
                session,
                key,
                "INSERT INTO " + table + " (id, value, isbinary, eTag, expiredate)"
                        + " VALUES (?, 'null', 0, '-', '2000-01-01') ON DUPLICATE KEY UPDATE eTag = eTag",
                key);
        session.update("DELETE FROM " + table + " WHERE id = ? AND " + IS_EXPIRED, key);
    }

    /** The ETag of a key that this transaction has locked, whatever its snapshot has; null if the key has no value. */
    @Nullable String presentEtag(Session session, String key) throws SQLException {
        return etagOf(find(session, select + " FOR UPDATE", key));
    }

    private static @Nullable String etagOf(List<Entry> rows) {
        return rows.isEmpty() ? null : rows.get(0).etag();
    }

    /**
     * Lets later reads of this transaction see the present value of a key that it has locked. At repeatable read they see a snapshot,
     * except in the rows that the transaction has changed itself. So a newer row is changed, and changed back.
     */
    void catchUp(Session session, String key) throws SQLException {
        String present = presentEtag(session, key);
        if (present != null && !present.equals(etagOf(select(session, key)))) {
            String sql = "UPDATE " + table + " SET eTag = ? WHERE " + HAS_KEY;
            session.update(sql, "-", key, key);
            session.update(sql, present, key, key);
        }
    }

    /**
     * Applies a write or delete atomically.
     *
     * @throws EtagMismatchException if the present value does not meet its conditions
     */
    void apply(Session session, StoreOperation operation) throws SQLException {
        boolean isApplied = operation instanceof StoreSet set ? set(session, set) : delete(session, operation);
        if (!isApplied) {
            throw new EtagMismatchException(operation.key(), operation.etag(), null);
        }
    }

    private boolean set(Session session, StoreSet set) throws SQLException {
        String key = set.key();
        checkLength(key);
        ValueColumn value = ValueColumn.of(set.value(), columns.parsesJson());
        long bytes = value.sentBytes() + STATEMENT_BYTES;
        long maxPacket = session.maxPacket();
        if (bytes > maxPacket) {
            throw refused("the value of key " + key + " needs a statement of " + bytes + " bytes (expected: at most "
                    + maxPacket + ", or a higher max_allowed_packet)");
        }
        Long seconds = secondsToLive(set);
        String etag = UUID.randomUUID().toString();
        if (set.etag() != null) {
            String sql = "UPDATE " + table + " SET value = " + MySqlKeys.asText("?")
                    + ", isbinary = ?, eTag = ?, expiredate = " + expiry("?") + " WHERE " + HAS_KEY + " AND "
                    + HAS_ETAG;
            return write(session, key, sql, value.json(), value.isBinary(), etag, seconds, key, key, set.etag()) > 0;
        }
        boolean isFirst = set.concurrency() == Concurrency.FIRST_WRITE;
        Work<Boolean> insert = open -> {
            long rows = write(
                    open, key, isFirst ? insertIfAbsent : upsert, value.json(), value.isBinary(), etag, seconds, key);
            // A row that was found and kept counts as much as a new one. It stays locked until the transaction ends.
            return rows == 1 && !takesOneStatement(set)
                    ? find(open, select + " FOR UPDATE", key).stream()
                            .anyMatch(row -> row.etag().equals(etag))
                    : rows > 0;
        };
        if (Boolean.TRUE.equals(takesOneStatement(set) ? insert.run(session) : session.transaction(insert))) {
            return true;
        }
        if (!isFirst || (!columns.isExact() && hasSimilarKey(session, key))) {
            throw refusedKey(key, "differs from a stored key only in what the collation ignores, such as case");
        }
        return false;
    }

    private boolean hasSimilarKey(Session session, String key) throws SQLException {
        return session
                .query("SELECT id FROM " + table + " WHERE id = ? FOR UPDATE", row -> row.require(0, String.class), key)
                .stream()
                .anyMatch(stored -> !stored.equals(key));
    }

    private long write(Session session, String key, String sql, @Nullable Object... parameters) throws SQLException {
        try {
            return session.update(sql, parameters);
        } catch (SQLException e) {
            if (MySqlException.isAboutCharacters(e)) {
                throw refusedKey(key, "has characters that the character set of the table lacks");
            }
            if (MySqlException.isAboutTime(e)) {
                throw refused("the TTL of key " + key
                        + " ends later than a TIMESTAMP can (expected: an end before 19 January 2038, or no TTL)");
            }
            throw e;
        }
    }

    private boolean delete(Session session, StoreOperation delete) throws SQLException {
        String key = delete.key();
        String sql = "DELETE FROM " + table + " WHERE " + HAS_KEY;
        try {
            if (delete.etag() == null) {
                session.update(sql, key, key);
                return true;
            }
            return session.update(sql + " AND " + HAS_ETAG, key, key, delete.etag()) > 0;
        } catch (SQLException e) {
            return noneIfAboutCharacters(e, delete.etag() == null);
        }
    }

    /** Each table has its own row, unlike in Dapr, where only one of the tables that share a metadata table is cleaned in an interval. */
    long claimCleanup(Session session, long recentMillis) throws SQLException {
        return session.update(
                "INSERT INTO `" + schema.metadataTable() + "` (id, value) VALUES (?, NOW(3)) ON DUPLICATE KEY UPDATE"
                        + " value = IF(CAST(value AS DATETIME(3)) <= NOW(3) - INTERVAL ? MICROSECOND, VALUES(value), value)",
                "last-cleanup-" + schema.table(),
                recentMillis * 1000);
    }

    /** Returns whether there may be more. */
    boolean deleteExpired(Session session) throws SQLException {
        // Unlike IS_EXPIRED, this can use the index.
        String expired = " WHERE expiredate <= CURRENT_TIMESTAMP";
        if (columns.isExact()) {
            return new MySqlRows(table, "id", expired, List.of()).delete(session, PAGE_ROWS) >= PAGE_ROWS;
        }
        // A join could not compare the keys in every collation.
        List<@Nullable Object[]> keys =
                session.query("SELECT id FROM " + table + expired + " LIMIT " + PAGE_ROWS, row ->
                        new Object[] {row.require(0, String.class)});
        if (!keys.isEmpty()) {
            session.transaction(open -> open.batch("DELETE FROM " + table + " WHERE id = ? AND " + IS_EXPIRED, keys));
        }
        return keys.size() == PAGE_ROWS;
    }

    private static List<Entry> find(Session session, String sql, String key) throws SQLException {
        try {
            return session.query(sql, StateTable::entry, key, key);
        } catch (SQLException e) {
            return noneIfAboutCharacters(e, List.of());
        }
    }

    /** No row has a key with characters that the table lacks. */
    private static <T> T noneIfAboutCharacters(SQLException error, T none) throws SQLException {
        if (MySqlException.isAboutCharacters(error)) {
            return none;
        }
        throw error;
    }

    /** The server would cut trailing spaces off even in strict mode. */
    private void checkLength(String key) {
        if (!canHold(key)) {
            throw refused("a key has " + key.codePointCount(0, key.length())
                    + " characters with its prefix (expected: at most " + columns.keyLength()
                    + (columns.isExact() ? "" : ", or more after " + columns.exactKeys()) + ")");
        }
    }

    private StateStoreException refusedKey(String key, String fault) {
        return refused("key " + key + " " + fault + " (cure: " + columns.exactKeys() + ")");
    }

    private static StateStoreException refused(String message) {
        return new StateStoreException(StateError.SAVE, message, null);
    }
}
