package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.sql.FloorSurvey;
import dev.inlay.internal.sql.SettledIds;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Where the live rows of the outbox begin, so that statements skip the dead rows while vacuum is held back in PostgreSQL. No event
 * is ever committed below the floor; see {@link SettledIds}. Surveys must not overlap; the other methods are thread-safe.
 */
final class OutboxFloor {

    private static final int MAX_REMAINING = 500;

    private static final String IS_SAME_SERVER = VacuumWatch.SERVER + " = :server";

    /** After a failover, new events can get ids below the floor. */
    private static final String ABOVE = " AND id >= CASE WHEN " + IS_SAME_SERVER + " THEN :floor ELSE 0 END";

    /** The offsets leave the planner only the primary key: the other index begins with the application, which all dead rows have, too. */
    private static final String LIVE_ROWS = """
            (SELECT * FROM (SELECT %2$s FROM %1$s WHERE id = ANY(CAST(:remaining AS BIGINT[])) AND %3$s OFFSET 0) below
             UNION ALL SELECT * FROM (SELECT %2$s FROM %1$s WHERE id < :end%4$s ORDER BY id OFFSET 0) above) live""";

    private record Entry(long id, String pubsub, boolean isDeadLetter) {}

    /**
     * What a survey has found.
     *
     * @param remaining all rows below the floor, so that a dead letter or a broker that is down does not hold the floor for the others
     */
    private record Position(String server, long floor, List<Entry> remaining) {}

    private final SqlDatabase database;
    private final String table;
    private final String app;
    private final FloorSurvey survey;

    private volatile @Nullable Position position;

    OutboxFloor(SqlDatabase database, String table, String app) {
        this.database = database;
        this.table = table;
        this.app = app;
        this.survey = new FloorSurvey(this::text, table, () -> position = null);
    }

    /** A condition that all events for a component meet, except dead letters. Adds its parameters to the values. */
    String condition(String pubsub, Map<String, Object> values) {
        Position known = position;
        if (known == null) {
            return "";
        }
        values.put("server", known.server());
        values.put(
                "floor",
                known.remaining().stream()
                        .filter(entry -> entry.pubsub().equals(pubsub) && !entry.isDeadLetter())
                        .mapToLong(Entry::id)
                        .min()
                        .orElse(known.floor()));
        return ABOVE;
    }

    /** What to select from for all rows of the application, without their contents. Adds its parameters to the values. */
    String rows(Map<String, Object> values) {
        Position known = position;
        return known == null ? table : rows(known, values);
    }

    private String rows(Position known, Map<String, Object> values) {
        values.put("server", known.server());
        values.put("floor", known.floor());
        // Without statistics, the planner expects a third of the table above one bound, and few rows between two.
        values.put("end", Long.MAX_VALUE);
        values.put(
                "remaining",
                known.remaining().stream()
                        .map(entry -> Long.toString(entry.id()))
                        .collect(Collectors.joining(",", "{", "}")));
        return LIVE_ROWS.formatted(table, "id, app, pubsub, rejected, created_at", IS_SAME_SERVER, ABOVE);
    }

    /** To be called each second, only for PostgreSQL. Never fails. */
    Mono<Void> survey() {
        return survey.run((ids, settled) -> findPosition(ids, settled).doOnNext(found -> position = found));
    }

    /** The join tells an empty table, with one row of nulls, from another server, with no row. */
    private Mono<Position> findPosition(SettledIds current, long settled) {
        Map<String, Object> values = new HashMap<>(Map.of("app", app));
        String rows = rows(Objects.requireNonNullElse(position, new Position(current.server(), 0, List.of())), values);
        return database.query(
                        "SELECT id, COALESCE(pubsub, '') AS pubsub, rejected FROM (SELECT 1 WHERE " + IS_SAME_SERVER
                                + ") server LEFT JOIN (SELECT * FROM " + rows + " WHERE app = :app ORDER BY id LIMIT "
                                + MAX_REMAINING + ") oldest ON TRUE ORDER BY id",
                        values,
                        row -> new Entry(row.number("id"), row.text("pubsub"), row.number("rejected") == 2))
                .filter(entries -> !entries.isEmpty())
                .map(entries -> {
                    long last = entries.get(entries.size() - 1).id();
                    current.saw(last);
                    long floor = 1 + (entries.size() < MAX_REMAINING ? settled : Math.min(settled, last));
                    return new Position(
                            current.server(),
                            floor,
                            entries.stream()
                                    .filter(entry -> entry.id() > 0 && entry.id() < floor)
                                    .toList());
                });
    }

    private Mono<String> text(String statement) {
        return database.query(statement, Map.of(), row -> row.text("found"))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }
}
