package dev.inlay.component.postgres.internal;

/** The statements on a {@link StateTable}. Each operation of the store is one of them. */
final class StateStatements {

    /** A bulk read leaves out the contents after this many bytes, so that a subscriber can stop before they exhaust the heap. */
    private static final int PAGE_BYTES = 4 << 20;

    static final int PAGE_ROWS = 2_000;

    /** Parameter: key. Columns: content, whether it is binary, ETag, expiry. */
    final String select;

    /** Parameter: keys. Columns: those of {@link #select}, with no content beyond the page, and the key. */
    final String selectAll;

    /** Parameters: pattern, the last key of the previous page or null. */
    final String keysLike;

    /** Parameters: key, the encoded value, whether it is binary, milliseconds to live or 0. */
    final String upsert;

    /** Like {@link #upsert}; changes no row if the key has a value. */
    final String insertIfAbsent;

    /** Parameters: those of {@link #upsert}, and the ETag. */
    final String updateIfMatch;

    /** Parameter: key. */
    final String delete;

    /** Parameters: key, ETag. */
    final String deleteIfMatch;

    /** See {@link ChangeSet}. Returns the numbers of the checks that have failed. */
    final String change;

    /** For changes that only set keys, without any check. Parameters: {@link ChangeSet#upsertParameters}. */
    final String setAll;

    /**
     * For changes that set keys if keys have the expected bytes, as when actors save behind their fences. Parameters: {@link
     * ChangeSet#fencedParameters}. Returns the numbers of the checks that have failed.
     */
    final String setAllFenced;

    /**
     * Locks rows until the end of the transaction, and inserts the missing ones as expired, so that {@link #change} cannot collide.
     * Parameter: keys.
     */
    final String reserve;

    /** Changes no row if anybody has cleaned up recently. Parameter: how many milliseconds that means. */
    final String claimCleanup;

    /** Deletes a page of expired rows. */
    final String deleteExpired;

    /** The same for the rows that never had a value; see {@link #change}. */
    final String deletePlaceholders;

    StateStatements(StateTable table) {
        ValueLayout layout = table.layout();
        String from = " from " + table.name() + " t where ";
        String alive = " and " + layout.isAlive();
        String others = ", " + layout.isBinary + ", " + layout.etag + ", t." + layout.expiry;
        select = "select " + layout.content + others + from + "t.key = $1" + alive;
        selectAll = "select case when sum(octet_length(" + layout.content + ")) over (rows unbounded preceding) <= "
                + PAGE_BYTES + " then " + layout.content + " end" + others + ", t.key" + from
                + "t.key = any($1::text[])"
                + alive;
        keysLike = "select t.key" + from + "t.key like $1 and t.key >= coalesce($2, '') and t.key is distinct from $2"
                + alive + " order by t.key limit " + PAGE_ROWS;

        // The driver of R2DBC wants every parameter to occur, and v2 has no use for $3.
        String values = layout.values("$2::bytea", "$3") + ", case when $3 is not null then " + expiry("$4") + " end";
        upsert = insertInto(table) + " values ($1, " + values + ")" + onConflict(layout);
        insertIfAbsent = upsert + " where not " + layout.isAlive();
        updateIfMatch = "update " + table.name() + " t set (" + columns(layout) + ") = (" + values + "), "
                + layout.touch() + " where t.key = $1 and " + layout.etag + " = $5" + alive;
        delete = "delete" + from + "t.key = $1";
        deleteIfMatch = delete + " and " + layout.etag + " = $2" + alive;
        change = change(table);
        setAll = upsertFrom(
                table, "unnest($1::text[], $2::bytea[], $3::boolean[], $4::bigint[]) w(key, content, is_binary, ttl)");
        setAllFenced = setAllFenced(table);
        reserve = insertInto(table) + " select k, " + layout.values("'0'::bytea", "false")
                + ", 'epoch' from unnest($1::text[]) k order by k on conflict (key) do update set " + layout.expiry
                + " = null where false";

        claimCleanup = "insert into " + table.metadataName() + " as m (key, value) values ('" + table.cleanupKey()
                + "', now()::text) on conflict (key) do update set value = excluded.value"
                + " where m.value::timestamptz < now() - $1 * interval '1 millisecond'";
        deleteExpired = deletePage(table, "< now()");
        deletePlaceholders = deletePage(table, "= 'epoch'");
    }

    private static String deletePage(StateTable table, String expiry) {
        return "delete from " + table.name() + " where key = any(array(select t.key from " + table.name()
                + " t where t." + table.layout().expiry + " " + expiry + " limit " + PAGE_ROWS
                + " for update skip locked))";
    }

    /**
     * Locks the rows in the order of their keys, checks them, and then writes the changes that have no failed check. A row that does not exist cannot be locked, so one with a
     * check is inserted without a fallback: if another transaction was faster, the statement fails as a whole, and can be repeated. A
     * claim, which has no value, is inserted as an expired row. So is a transaction's delete of a row that the statement does not see:
     * another transaction, for which this one waits, may have inserted it.
     */
    private static String change(StateTable table) {
        ValueLayout layout = table.layout();
        return """
                with checks as materialized (
                  select * from unnest($1::text[], $2::text[], $3::bytea[], $10::integer[])
                    with ordinality c(key, kind, operand, change, number)),
                locked as materialized (
                  select t.key, %2$s is_alive, %3$s etag, %8$s is_binary,
                    case when t.key in (select key from checks where kind in ('VALUE', 'JSON')) then %4$s end bytes
                  from %1$s t where t.key = any($1::text[] || $4::text[]) order by t.key for update),
                failed as materialized (
                  select c.change, c.number from checks c left join locked l on l.key = c.key and l.is_alive
                  where case c.kind
                    when 'ABSENT' then l.key is null
                    when 'ETAG' then convert_to(l.etag, 'UTF8') = c.operand
                    when 'VALUE' then l.bytes = c.operand
                    when 'JSON' then case when l.is_binary then l.bytes = c.operand
                      else convert_from(l.bytes, 'UTF8')::jsonb = convert_from(c.operand, 'UTF8')::jsonb end
                    end is not true),
                writes as materialized (
                  select w.*, l.key is not null is_locked
                  from unnest($4::text[], $5::text[], $6::bytea[], $7::boolean[], $8::bigint[], $9::boolean[], $11::integer[])
                    w(key, kind, content, is_binary, ttl, is_checked, change)
                  left join locked l on l.key = w.key
                  where w.change not in (select change from failed)),
                upserted as (
                  %5$s select %6$s from writes w where w.kind = 'SET' and (w.is_locked or not w.is_checked)
                    or w.kind = 'ERASE' and not w.is_locked order by w.key %7$s),
                inserted as (
                  %5$s select %6$s from writes w where w.kind in ('SET', 'CLAIM') and w.is_checked and not w.is_locked order by w.key),
                deleted as (
                  delete from %1$s where key = any(array(select key from writes where kind <> 'SET' and is_locked)))
                select number::integer from failed order by number""".formatted(
                table.name(),
                layout.isAlive(),
                layout.etag,
                layout.bytes(),
                insertInto(table),
                keyAndValue(layout) + ", case when w.kind <> 'SET' then 'epoch' else " + expiry("w.ttl") + " end",
                onConflict(layout),
                layout.isBinary);
    }

    /**
     * Spares the rows that are written a lock of their own, which is a third of the time of {@link #change}. So it locks the fences
     * first, and not all rows in the order of their keys: it is only for callers that give way after a lock timeout.
     */
    private static String setAllFenced(StateTable table) {
        ValueLayout layout = table.layout();
        String writes = """
                unnest($1::text[], $2::bytea[], $3::boolean[], $4::bigint[], $5::integer[]) w(key, content, is_binary, ttl, change)
                where w.change <> all(array(select change from failed))""";
        return """
                with failed as materialized (
                  select c.change, c.number
                  from unnest($6::text[], $7::bytea[], $8::integer[]) with ordinality c(key, operand, change, number)
                  where ((c.key, c.operand) in (
                    select t.key, %s from %s t where t.key = any($6::text[]) and %s order by t.key for update)) is not true),
                upserted as (%s)
                select number::integer from failed order by number""".formatted(layout.bytes(), table.name(), layout.isAlive(), upsertFrom(table, writes));
    }

    private static String upsertFrom(StateTable table, String writes) {
        return insertInto(table) + " select " + keyAndValue(table.layout()) + ", " + expiry("w.ttl") + " from " + writes
                + " order by w.key" + onConflict(table.layout());
    }

    private static String keyAndValue(ValueLayout layout) {
        return "w.key, " + layout.values("w.content", "w.is_binary");
    }

    private static String expiry(String milliseconds) {
        return "statement_timestamp() + nullif(" + milliseconds + ", 0) * interval '1 millisecond'";
    }

    private static String columns(ValueLayout layout) {
        return layout.valueColumns() + ", " + layout.expiry;
    }

    private static String insertInto(StateTable table) {
        return "insert into " + table.name() + " as t (key, " + columns(table.layout()) + ")";
    }

    private static String onConflict(ValueLayout layout) {
        return " on conflict (key) do update set " + columns(layout).replaceAll("(\\w+)", "$1 = excluded.$1") + ", "
                + layout.touch();
    }
}
