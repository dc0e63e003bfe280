package dev.inlay.internal.sql;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The storage parameters of a table of PostgreSQL whose rows change all the time. By default, autovacuum waits until a fifth of a backlog
 * is dead, and may then leave the indexes as they are. The parameters are no part of a format: every release works with and without them.
 */
public final class VacuumSettings {

    private static final Logger LOG = LoggerFactory.getLogger(VacuumSettings.class);

    /** The lock conflicts with vacuum and DDL, but with no read or write. */
    private static final String STATEMENT = """
            do $$
            declare
              queue record;
            begin
              for queue in
                select c.oid::regclass as name, string_agg(setting, ', ') as missing
                from pg_class c, unnest(array[
                  'autovacuum_vacuum_scale_factor=0.01', 'autovacuum_vacuum_threshold=50', 'vacuum_index_cleanup=on']) setting
                where c.oid in (TABLES) and c.relkind = 'r' and pg_has_role(c.relowner, 'usage')
                  and split_part(setting, '=', 1) not in (select option_name from pg_options_to_table(c.reloptions))
                group by c.oid
              loop
                begin
                  execute format('lock table %s in share update exclusive mode nowait', queue.name);
                  execute format('alter table %s set (%s)', queue.name, queue.missing);
                exception when lock_not_available or insufficient_privilege or read_only_sql_transaction then
                  null;
                end;
              end loop;
            end $$""";

    private VacuumSettings() {}

    /** Sets the parameters that have no value yet. Skips a table that is missing, locked, or owned by another user. */
    public static String statement(String... tables) {
        return STATEMENT.replace(
                "TABLES",
                Stream.of(tables)
                        .map(table -> "to_regclass('" + table.replace("'", "''") + "')")
                        .collect(Collectors.joining(", ")));
    }

    /** Executes the {@link #statement}. Never fails, because the tables also work without the parameters. */
    public static Mono<Void> apply(Function<String, Mono<?>> execute, String... tables) {
        return execute.apply(statement(tables))
                .doOnError(error -> LOG.debug("The tables {} keep their vacuum settings", List.of(tables), error))
                .onErrorComplete()
                .then();
    }
}
