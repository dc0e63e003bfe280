package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.state.KeyOwner;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Chooses between tables with Dapr's names and tables with Inlay's prefix. Those that exist are used whatever the settings say, so
 * instances with different settings share their state.
 *
 * @param prefixed equal to {@code plain} if the settings leave no choice
 * @param prefixesNew which ones are created if neither exist
 */
record StateTableChoice(StateTable plain, StateTable prefixed, boolean prefixesNew) {

    private static final Logger LOG = LoggerFactory.getLogger(StateTableChoice.class);

    /** PostgreSQL's code for a transaction that must be repeated. */
    private static final String LOST_RACE = "40001";

    /** The row that tells tables with the prefix by default from those of a store whose settings have the same names. */
    private static final String DEFAULT_NAMES = "default-names";

    /** Whether a metadata table records a state table, from the weakest evidence to the strongest. */
    private enum Mark {
        ABSENT,
        /** A missing grant must fail the start, and not lead to a new, empty table. */
        UNREADABLE,
        PRESENT
    }

    private record Choice(StateTable table, List<String> locks) {}

    /** Creates or migrates the chosen tables. */
    Mono<StateTable> open(Server server, ComponentContext store) {
        return server.database(Map.of())
                .read(session -> choose(session, store))
                .flatMap(choice -> {
                    StateTable table = choice.table();
                    return server.migrate(table.format(), choice.locks(), table.name() + ", " + table.metadataName())
                            .thenReturn(table);
                })
                .retryWhen(Retry.max(1)
                        .filter(error -> error instanceof DatabaseException known && known.has(LOST_RACE))
                        .onRetryExhaustedThrow((retry, last) -> last.failure()));
    }

    private Choice choose(Session session, ComponentContext store) throws SQLException {
        Mark ofPlain = mark(session, plain);
        Mark ofPrefixed = mark(session, prefixed);
        if (ofPlain == Mark.ABSENT && ofPrefixed == Mark.ABSENT) {
            return prefixesNew ? create(session, prefixed, plain) : create(session, plain, prefixed);
        }
        StateTable table = ofPrefixed.compareTo(ofPlain) > 0 ? prefixed : plain;
        if (ofPlain == Mark.PRESENT
                && ofPrefixed == Mark.PRESENT
                && !plain.name().equals(prefixed.name())) {
            table = oneOfBoth(session, store);
        }
        return new Choice(table, table.lockAgainstDapr());
    }

    private Choice create(Session session, StateTable table, StateTable other) throws SQLException {
        ForeignTables.check(session, List.of(table.format().mark().create()), "metadataTableName");
        ForeignTables.check(session, table.format().steps().get(0), "tableName in v1 or tablePrefix in v2");
        List<String> locks = new ArrayList<>(table.lockAgainstDapr());
        if (!other.equals(table)) {
            // Last, because a session sees tables that were created during its wait only after it has locked a table.
            locks.add("""
                    do $$ begin
                      if %s then
                        if %s then
                          raise 'another instance has created the table %s' using errcode = '%s';
                        end if;
                      end if;
                    end $$""".formatted(other.hasMetadata(), other.isRecorded(), other.name(), LOST_RACE));
        }
        if (!table.equals(plain)) {
            locks.add(recordDefaultNames(table));
        }
        return new Choice(table, locks);
    }

    static String recordDefaultNames(StateTable table) {
        return "insert into " + table.metadataName() + " (key, value) values ('" + DEFAULT_NAMES
                + "', 'true') on conflict (key) do nothing";
    }

    /** A program that does not know the prefixed table, as daprd or an earlier release, adds the other one. */
    private StateTable oneOfBoth(Session session, ComponentContext store) throws SQLException {
        if (!holds(
                session, "exists (select from " + prefixed.metadataName() + " where key = '" + DEFAULT_NAMES + "')")) {
            return plain;
        }
        if (!hasValues(session, plain, store)) {
            return prefixed;
        }
        if (!hasValues(session, prefixed, store)) {
            return plain;
        }
        LOG.warn(
                "The values of {} in the table {} are kept, but not used, because the table {} has values of this application, too. An"
                        + " earlier release or daprd has written them (cure: copy the rows that you need, and delete them in {})",
                store.app().appId(),
                plain.name(),
                prefixed.name(),
                plain.name());
        return prefixed;
    }

    private static boolean hasValues(Session session, StateTable table, ComponentContext store) throws SQLException {
        return isReadable(session, table.name())
                && session.queryFirst(
                                "select 1 from " + table.name()
                                        + " where starts_with(key, $1) or substr(key, 1, greatest(0, strpos(key, '||') - 1)) = $2 limit 1",
                                row -> true,
                                store.app().appId() + "||",
                                Objects.requireNonNullElse(KeyOwner.of(store), ""))
                        != null;
    }

    private static Mark mark(Session session, StateTable table) throws SQLException {
        if (!holds(session, table.hasMetadata())) {
            return Mark.ABSENT;
        }
        if (!isReadable(session, table.metadataName())) {
            return Mark.UNREADABLE;
        }
        return holds(session, table.isRecorded()) ? Mark.PRESENT : Mark.ABSENT;
    }

    private static boolean isReadable(Session session, String table) throws SQLException {
        return holds(session, "has_table_privilege(to_regclass('" + table + "'), 'select')");
    }

    private static boolean holds(Session session, String condition) throws SQLException {
        return session.queryFirst("select 1 where " + condition, row -> true) != null;
    }
}
