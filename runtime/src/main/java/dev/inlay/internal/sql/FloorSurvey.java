package dev.inlay.internal.sql;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Decides when the reader of a queue table may raise its floors, and when it must forget them. A floor is the id at which the reader
 * begins while vacuum is held back. Runs must not overlap.
 */
public final class FloorSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(FloorSurvey.class);

    private final Function<String, Mono<String>> query;
    private final String table;
    private final Runnable forgetFloors;
    private final VacuumWatch vacuum;
    private @Nullable SettledIds ids;

    /** @param query returns the column {@code found} of the only row of a statement */
    public FloorSurvey(Function<String, Mono<String>> query, String table, Runnable forgetFloors) {
        this.query = query;
        this.table = table;
        this.forgetFloors = forgetFloors;
        this.vacuum = new VacuumWatch(query);
    }

    /**
     * To be called in each {@link VacuumWatch#INTERVAL}. Never fails.
     *
     * @param raiseFloors gets the settled id; the floors are forgotten unless it emits a value
     */
    public Mono<Void> run(BiFunction<SettledIds, Long, Mono<?>> raiseFloors) {
        return vacuum.check()
                .map(this::idsOf)
                .<Object>flatMap(current -> current.advance().flatMap(settled -> raiseFloors.apply(current, settled)))
                .doOnError(error -> LOG.debug("The first live rows of {} cannot be found", table, error))
                .onErrorComplete()
                .switchIfEmpty(Mono.fromRunnable(this::reset))
                .then();
    }

    /** Forgets the floors, and all that is known of the ids. */
    public void reset() {
        ids = null;
        forgetFloors.run();
    }

    private SettledIds idsOf(String server) {
        if (ids == null || !ids.server().equals(server)) {
            forgetFloors.run();
            ids = new SettledIds(query, table, server);
        }
        return ids;
    }
}
