package dev.inlay.internal.sql;

import java.time.Duration;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Finds out whether an old snapshot, such as that of {@code pg_dump}, keeps PostgreSQL from removing dead rows. Usually an index scan
 * marks the entries of such rows, and the next one skips them. Beside that snapshot it cannot, so the reader of a queue must itself remember
 * where the live rows begin.
 *
 * <p>Calls must not overlap.
 */
public final class VacuumWatch {

    /**
     * An expression that changes with a failover or a restart, after which ids may be assigned again. A server that recovers by itself from
     * the crash of one process keeps its start time, but resets its statistics. Before version 15, reading those waits for a file.
     */
    public static final String SERVER = "concat(extract(epoch from pg_postmaster_start_time()), '/',"
            + " case when current_setting('server_version_num')::int >= 150000"
            + " then extract(epoch from pg_stat_get_bgwriter_stat_reset_time()) end)";

    /** How often {@link #check} is meant to be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(VacuumWatch.class);

    /** Every user may read these columns. A standby's sender has no database, and autovacuum has no user. */
    private static final String QUERY = """
            select concat_ws(' ', %s, pg_snapshot_xmax(pg_current_snapshot()), case when pg_is_in_recovery() then 0 else greatest(0,
              (select max(age(backend_xmin)) from pg_stat_activity
               where usesysid is not null and (datname is null or datname = current_database())),
              (select max(age(xmin)) from pg_replication_slots)) end) as found""".formatted(SERVER);

    /** In transactions. Fewer leave too few dead rows to matter. */
    private static final int MIN_AGE = 50;

    private static final int USUAL_SKIPS = 2;

    /** A server that refuses the query logs each attempt. */
    private static final int MAX_SKIPS = 3600;

    private final Function<String, Mono<String>> query;
    private long formerTransaction;
    private int skips = USUAL_SKIPS;
    private int skipsAfterFailure = USUAL_SKIPS;

    /** @param query returns the column {@code found} of the only row of a statement */
    public VacuumWatch(Function<String, Mono<String>> query) {
        this.query = query;
    }

    /** The {@link #SERVER} if a snapshot from before the previous query holds back vacuum. Otherwise empty, also after a failure. */
    public Mono<String> check() {
        return Mono.defer(() -> {
            if (skips > 0) {
                skips--;
                return Mono.empty();
            }
            return query.apply(QUERY)
                    .flatMap(this::evaluate)
                    .doOnError(this::backOff)
                    .onErrorComplete();
        });
    }

    private Mono<String> evaluate(String found) {
        String[] fields = found.split(" ", -1);
        long transaction = Long.parseLong(fields[1]);
        long age = Long.parseLong(fields[2]);
        boolean isHeldBack = age >= MIN_AGE && transaction - age < formerTransaction;
        formerTransaction = transaction;
        skips = isHeldBack ? 0 : USUAL_SKIPS;
        skipsAfterFailure = USUAL_SKIPS;
        return isHeldBack ? Mono.just(fields[0]) : Mono.empty();
    }

    private void backOff(Throwable error) {
        LOG.debug("The age of the oldest snapshot cannot be read", error);
        skips = skipsAfterFailure;
        skipsAfterFailure = Math.min(2 * skipsAfterFailure, MAX_SKIPS);
    }
}
