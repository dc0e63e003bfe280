package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.FloorSurvey;
import dev.inlay.internal.sql.SettledIds;
import dev.inlay.internal.sql.VacuumWatch;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Where the live messages of each group begin, so that a take skips the dead rows while vacuum is held back. No new message is ever
 * below a floor; see {@link SettledIds}. Surveys must not overlap; the floors can be read on any thread.
 */
final class MessageFloors {

    /** Up to so many ids, reading all messages is cheaper than a walk through the dead entries of all lanes. */
    private static final long SHORT_BACKLOG = 5000;

    /** A postponement whose commit has stalled can be due below the floor. Its lane waits for it meanwhile. */
    private static final int SURVEYS_PER_SWEEP = 30;

    private static final String SURVEY = """
            select
              least($6::bigint + 1, (
                select id from %1$s where group_id = $1 and due_at is null and lane is null and id >= $3 order by id limit 1)),
              least($6::bigint + 1, (
                select id from %1$s where group_id = $1 and due_at is null and lane is not null and id >= $4 order by id limit 1)),
              floor(extract(epoch from least(now() - interval '2 seconds', (
                select due_at from %1$s where group_id = $1 and due_at between to_timestamp($5) and now()
                order by due_at limit 1))))::bigint,
              coalesce((select id from %1$s where group_id = $1 and id > $6 order by id desc limit 1), 0)
            where %2$s = $2""";

    /**
     * The floors of a group.
     *
     * @param server the {@link VacuumWatch#SERVER} on which they hold
     * @param withoutLane the lowest id of a new message without key
     * @param withLane the same with a key
     * @param due the earliest due time of a message that was taken before, in seconds
     * @param isShort whether few messages follow the first one with a key
     */
    record Floor(String server, long withoutLane, long withLane, long due, boolean isShort) {}

    private final Database database;
    private final String table;
    private final FloorSurvey survey;
    private final Map<Integer, Floor> floors = new ConcurrentHashMap<>();

    private long surveys;

    MessageFloors(Database database, String table) {
        this.database = database;
        this.table = table;
        this.survey = new FloorSurvey(this::text, table, floors::clear);
    }

    /** Null unless vacuum is held back. */
    @Nullable Floor of(int group) {
        return floors.get(group);
    }

    /** To be called each second. Never fails. */
    Mono<Void> survey(Set<Integer> groups) {
        surveys++;
        floors.keySet().retainAll(groups);
        return groups.isEmpty()
                ? Mono.fromRunnable(survey::reset)
                : survey.run((ids, settled) -> Flux.fromIterable(groups)
                        .concatMap(group -> raise(group, ids, settled))
                        .count());
    }

    private Mono<Floor> raise(int group, SettledIds current, long settled) {
        Floor from = floors.getOrDefault(group, new Floor(current.server(), 0, 0, 0, false));
        return database.queryFirst(
                        SURVEY.formatted(table, VacuumWatch.SERVER),
                        row -> {
                            current.saw(row.require(3, Long.class));
                            long withLane = row.require(1, Long.class);
                            return new Floor(
                                    from.server(),
                                    row.require(0, Long.class),
                                    withLane,
                                    row.require(2, Long.class),
                                    settled > 0 && settled - withLane < SHORT_BACKLOG);
                        },
                        group,
                        from.server(),
                        from.withoutLane(),
                        from.withLane(),
                        surveys % SURVEYS_PER_SWEEP == 0 ? 0L : from.due(),
                        settled)
                .doOnNext(floor -> floors.put(group, floor));
    }

    private Mono<String> text(String statement) {
        return database.queryFirst(statement, row -> row.require(0, String.class));
    }
}
