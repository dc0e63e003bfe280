package dev.inlay.internal.sql;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Finds the id up to which a table of PostgreSQL gets no more rows, although transactions commit in another order than that of their ids.
 * An insert locks the table before it draws an id, and until its transaction has ended. So an id is settled when all have ended that
 * held this lock after the id was drawn.
 *
 * <p>For one run of one server. Calls must not overlap.
 */
public final class SettledIds {

    /** No row if sessions cache ids, because they do not draw them in order then. */
    private static final String LAST_ID = """
            select concat_ws(' ', %s, coalesce(
              case when has_sequence_privilege(seqrelid, 'select, usage') then pg_sequence_last_value(seqrelid) end, 0)) as found
            from pg_sequence where seqrelid = pg_get_serial_sequence('%s', 'id')::regclass and seqcache = 1 and seqincrement > 0""";

    /** A transaction may change its name when it is prepared, so it counts as any of the former writers. */
    private static final String PREPARED = "prepared";

    private static final String WRITERS = """
            select concat_ws(' ', %s, string_agg(case when pid is null then '%s' else virtualtransaction end, ' ')) as found
            from pg_locks where relation = to_regclass('%s') and mode = 'RowExclusiveLock'
              and database = (select oid from pg_database where datname = current_database())""";

    private final Function<String, Mono<String>> query;
    private final String server;
    private final String lastId;
    private final String writers;
    private long seen;
    private long settled;
    private long candidate;
    private List<String> awaited = List.of();

    /**
     * @param query returns the column {@code found} of the only row of a statement
     * @param server the value of {@link VacuumWatch#SERVER}
     */
    SettledIds(Function<String, Mono<String>> query, String table, String server) {
        String name = table.replace("'", "''");
        this.query = query;
        this.server = server;
        this.lastId = LAST_ID.formatted(VacuumWatch.SERVER, name);
        this.writers = WRITERS.formatted(VacuumWatch.SERVER, PREPARED, name);
    }

    public String server() {
        return server;
    }

    /** Notes the id of a row on this server, for a user who may not read the sequence. */
    public void saw(long id) {
        seen = Math.max(seen, id);
    }

    /** Later statements see all rows up to the result. Empty if that cannot be told, and then earlier results are void, too. */
    Mono<Long> advance() {
        return fields(lastId)
                .map(fields -> Long.parseLong(fields.get(0)))
                // Otherwise the sequence was restarted.
                .filter(last -> last == 0 || last >= candidate)
                .flatMap(last -> fields(writers).map(current -> advance(Math.max(last, seen), current)));
    }

    private long advance(long drawn, List<String> current) {
        if (!current.contains(PREPARED) && Collections.disjoint(awaited, current)) {
            settled = current.isEmpty() ? drawn : candidate;
            candidate = drawn;
            awaited = current;
        }
        return settled;
    }

    private Mono<List<String>> fields(String statement) {
        return query.apply(statement)
                .map(found -> List.of(found.split(" ", -1)))
                .filter(fields -> fields.get(0).equals(server))
                .map(fields -> fields.subList(1, fields.size()));
    }
}
