package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import java.util.List;

/**
 * Dapr's tables for state. The steps and their numbers are Dapr's: daprd would skip a step of its own for one that only Inlay has.
 *
 * @param name the table of values, a checked identifier
 * @param metadataName the table with the number of steps and the time of the last cleanup, a checked identifier
 * @param versionKey its row for that number
 * @param cleanupKey its row for that time
 */
record StateTable(ValueLayout layout, String name, String metadataName, String versionKey, String cleanupKey) {

    static StateTable v1(String name, String metadataName) {
        return new StateTable(ValueLayout.V1, name, metadataName, "migrations", "last-cleanup");
    }

    static StateTable v2(String prefix, String metadataName) {
        return new StateTable(
                ValueLayout.V2,
                prefix + "state",
                metadataName,
                "migrations-state-v2-" + prefix,
                "last-cleanup-state-v2-" + prefix);
    }

    SqlFormat format() {
        VersionMark mark = new VersionMark(
                metadataName,
                createMetadata(),
                "select value::bigint from " + metadataName + " where key = '" + versionKey + "'",
                version -> "insert into " + metadataName + " (key, value) values ('" + versionKey + "', '" + version
                        + "') on conflict (key) do update set value = excluded.value");
        return new SqlFormat("the table " + name, mark, layout == ValueLayout.V1 ? stepsOfV1() : stepsOfV2());
    }

    /** The statements that wait until no daprd migrates, and keep it from starting to. */
    List<String> lockAgainstDapr() {
        return List.of(
                createMetadata(),
                "insert into " + metadataName + " (key, value) values ('lock', 'lock') on conflict (key) do nothing",
                "select value from " + metadataName + " where key = 'lock' for update");
    }

    /** A condition in SQL: the metadata table exists, and is not another table with its name. */
    String hasMetadata() {
        return "(select count(*) = 2 from pg_attribute where attrelid = to_regclass('" + metadataName
                + "') and attname in ('key', 'value'))";
    }

    /** A condition in SQL, which needs {@link #hasMetadata}: the table of values was created. */
    String isRecorded() {
        return "exists (select from " + metadataName + " where key::text = '" + versionKey + "')";
    }

    private String createMetadata() {
        return "create table if not exists " + metadataName + " (key text not null primary key, value text not null)";
    }

    private List<List<String>> stepsOfV1() {
        return List.of(
                List.of("""
                        create table if not exists %s (
                          key text not null primary key,
                          value jsonb not null,
                          isbinary boolean not null,
                          insertdate timestamptz not null default now(),
                          updatedate timestamptz
                        )""".formatted(name)),
                List.of("alter table " + name + " add column if not exists expiredate timestamptz"),
                addRowId("insertdate"));
    }

    private List<List<String>> stepsOfV2() {
        return List.of(
                List.of(
                        """
                        create table if not exists %s (
                          key text not null primary key,
                          value bytea not null,
                          etag uuid not null default gen_random_uuid(),
                          created_at timestamptz not null default now(),
                          updated_at timestamptz,
                          expires_at timestamptz
                        )""".formatted(name),
                        "create index if not exists " + withoutSchema() + "_expires_at_idx on " + name
                                + " (expires_at)"),
                addRowId("created_at"));
    }

    /** daprd lists keys by this column. It migrates without a transaction, so any part may be done already. */
    private List<String> addRowId(String created) {
        return List.of(
                "alter table " + name + " add column if not exists row_id bigint",
                """
                update %1$s t set row_id = n.id + (select coalesce(max(row_id), 0) from %1$s)
                  from (select key, row_number() over (order by %2$s, key) id from %1$s where row_id is null) n
                  where n.key = t.key""".formatted(name, created),
                "alter table " + name + " alter column row_id set not null",
                """
                do $$ begin
                  if pg_get_serial_sequence('%1$s', 'row_id') is null then
                    alter table %1$s alter column row_id add generated by default as identity;
                  end if;
                end $$""".formatted(name),
                "select setval(pg_get_serial_sequence('" + name
                        + "', 'row_id'), coalesce(max(row_id), 0) + 1, false) from " + name,
                "create unique index if not exists " + withoutSchema() + "_row_id_uidx on " + name + " (row_id)");
    }

    private String withoutSchema() {
        return name.substring(name.indexOf('.') + 1);
    }
}
