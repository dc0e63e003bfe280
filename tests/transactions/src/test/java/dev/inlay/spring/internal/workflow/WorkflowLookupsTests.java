package dev.inlay.spring.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.outbox.OutboxRelay;
import dev.inlay.spring.internal.outbox.OutboxTable;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.R2dbcBadGrammarException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.r2dbc.connection.ConnectionFactoryUtils;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class WorkflowLookupsTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<Query> queries = new CopyOnWriteArrayList<>();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final OutboxTable table = Mockito.mock(OutboxTable.class, call -> {
        Query query = new Query(call.getArgument(1), Sinks.one());
        queries.add(query);
        return query.result().asMono();
    });
    private final WorkflowLookups lookups = new WorkflowLookups(table, TimeSource.of(clock));

    private record Query(List<String> keys, Sinks.One<List<String>> result) {}

    private CompletableFuture<Boolean> ask(String id) {
        return lookups.mayHave(id).toFuture();
    }

    private void answer(int query, String... found) {
        queries.get(query).result().tryEmitValue(List.of(found));
    }

    @Test
    void waiting_lookups_share_a_query_but_never_one_that_has_begun_before_them() {
        CompletableFuture<Boolean> early = ask("a");
        CompletableFuture<Boolean> late = ask("a");
        CompletableFuture<Boolean> other = ask("b");

        answer(0);
        answer(1, "a");

        assertThat(early).succeedsWithin(LIMIT).isEqualTo(false);
        assertThat(late).succeedsWithin(LIMIT).isEqualTo(true);
        assertThat(other).succeedsWithin(LIMIT).isEqualTo(false);
        assertThat(queries).map(Query::keys).containsExactly(List.of("a"), List.of("a", "b"));
    }

    @Test
    void an_id_that_the_database_refuses_hides_no_row_of_another_workflow() {
        lookups.mayHave("first").subscribe();
        CompletableFuture<Boolean> valid = ask("a");
        lookups.mayHave("\0").subscribe();

        answer(0);
        queries.get(1).result().tryEmitError(new IllegalArgumentException("invalid byte sequence"));
        answer(2, "a");

        assertThat(valid).succeedsWithin(LIMIT).isEqualTo(true);
    }

    @Test
    void a_lookup_after_a_commit_waits_for_the_relay_and_still_asks_the_table() {
        Sinks.Empty<Void> round = Sinks.empty();
        lookups.committed("a", round.asMono());
        CompletableFuture<Boolean> found = ask("a");
        assertThat(queries).isEmpty();

        round.tryEmitEmpty();
        answer(0, "a");

        assertThat(found).succeedsWithin(LIMIT).isEqualTo(true);
    }

    @Test
    void without_relay_and_database_the_own_commits_count_as_waiting_and_the_others_as_unknown() {
        lookups.committed("a", Mono.never());
        CompletableFuture<Boolean> own = lookups.mayHaveAtOnce("a").toFuture();
        CompletableFuture<Boolean> other = lookups.mayHaveAtOnce("b").toFuture();

        clock.advanceTimeBy(OutboxRelay.MAX_LOOKUP.multipliedBy(2));

        assertThat(own).succeedsWithin(LIMIT).isEqualTo(true);
        assertThat(other).succeedsWithin(LIMIT).isNull();
    }

    @Test
    void neither_a_failure_nor_a_timeout_says_that_no_row_waits() {
        CompletableFuture<Boolean> failed = ask("a");
        queries.get(0).result().tryEmitError(new QueryTimeoutException("the table is locked"));
        assertThat(failed).succeedsWithin(LIMIT).isEqualTo(true);

        CompletableFuture<Boolean> unanswered = ask("b");
        clock.advanceTimeBy(LIMIT);
        assertThat(unanswered).succeedsWithin(LIMIT).isEqualTo(true);
    }

    @Test
    void a_dropped_table_has_no_row_but_one_that_may_not_be_read_can_have_one() {
        assertThat(after(new BadSqlGrammarException("", "", new SQLException("no relation", "42P01"))))
                .isFalse();
        assertThat(after(new BadSqlGrammarException("", "", new SQLException("permission denied", "42501"))))
                .isTrue();
        assertThat(after(ConnectionFactoryUtils.convertR2dbcException(
                        "", "", new R2dbcBadGrammarException("no table", "42S02"))))
                .isFalse();
        assertThat(after(ConnectionFactoryUtils.convertR2dbcException(
                        "", "", new R2dbcBadGrammarException("command denied", "42000"))))
                .isTrue();
    }

    private boolean after(RuntimeException failure) {
        CompletableFuture<Boolean> found = ask("a");
        queries.get(queries.size() - 1).result().tryEmitError(failure);
        return found.join();
    }

    @Test
    void an_id_that_the_database_cannot_store_has_no_row() {
        CompletableFuture<Boolean> found = ask("\0");

        queries.get(0).result().tryEmitError(new DataIntegrityViolationException("invalid byte sequence"));

        assertThat(found).succeedsWithin(LIMIT).isEqualTo(false);
    }
}
