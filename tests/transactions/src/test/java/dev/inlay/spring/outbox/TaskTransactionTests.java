package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.PublishRequest;
import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A task commits and rolls back with its transaction. */
@Tag("slow")
class TaskTransactionTests extends TaskShops {

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_runs_with_its_context_if_and_only_if_its_transaction_commits(Shop shop) {
        MDC.put("user", " by ann");
        shop.inJpa(status -> {
            shop.send("rolled back");
            shop.client().immediately().blocking().enqueue(Mails.class, mails -> mails.send("at once"));
            status.setRollbackOnly();
        });
        shop.inJpa(status -> {
            shop.send("now");
            shop.send("soon", TaskOptions.after(Duration.ofMillis(200)));
            shop.send("tomorrow", LATER);
            shop.jobs().schedule("named", JobOptions.after(Duration.ZERO));
        });
        MDC.clear();

        shop.assertRuns("at once by ann", "now by ann", "soon by ann", "named by ann");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_savepoint_and_an_inner_transaction_have_their_own_tasks(Shop shop) {
        TENANT.set(shop.name());
        shop.inJdbc(TransactionDefinition.PROPAGATION_REQUIRED, outer -> {
            shop.inJdbc(TransactionDefinition.PROPAGATION_NESTED, nested -> {
                shop.send("rolled back", TaskOptions.now().withKey("same"));
                shop.inJdbc(
                        TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                        inner -> shop.send("inner", TaskOptions.now().withKey("same")));
                nested.setRollbackOnly();
            });
            shop.send("outer");
        });

        shop.assertRuns("inner", "outer");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_enqueued_at_once_in_a_read_only_transaction_and_after_the_commit(Shop shop) {
        TransactionTemplate reading = new TransactionTemplate(shop.context().getBean(JpaTransactionManager.class));
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> shop.send("reading"));
        shop.inJpa(
                status -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        shop.send("committed");
                    }
                }));

        shop.assertRuns("reading", "committed");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void the_items_of_a_jdbc_transaction_are_stored_in_chunks_while_they_are_read(Shop shop) {
        List<String> texts =
                IntStream.range(0, 1_100).mapToObj(Integer::toString).toList();
        String stored = "select count(*) from " + (shop.equals(cluster) ? "inlay_cluster_jobs" : "inlay_outbox");
        shop.inJpa(status -> shop.jobs().enqueueAll(Mails.class, texts, Mails::send, text -> {
            if (text.equals("1099")) {
                assertThat(shop.sql().queryForObject(stored, Long.class)).isGreaterThanOrEqualTo(1_000);
            }
            return text.endsWith("0") ? TaskOptions.now() : TaskOptions.now().withKey(text);
        }));

        shop.assertRuns(texts.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource("shops")
    void tasks_are_part_of_a_reactive_transaction(Shop shop) {
        TransactionalOperator transaction = TransactionalOperator.create(
                new R2dbcTransactionManager(shop.context().getBean(ConnectionFactory.class)));
        Mono<Void> tasks = shop.client()
                .enqueue(Mails.class, mails -> mails.send("one"))
                .then(shop.client().enqueueAll(Mails.class, List.of("two", "three"), Mails::send));

        transaction
                .execute(status -> tasks.doOnSuccess(done -> status.setRollbackOnly()))
                .blockLast(LIMIT);
        transaction.transactional(tasks).block(LIMIT);

        shop.assertRuns("one", "two", "three");
    }

    @Test
    void the_tasks_of_an_actor_wait_for_the_commit_of_its_turn() {
        JobChanges changes = cluster.context().getBean(InlayRuntime.class).client(JobChanges.class);
        List<PublishRequest> turn = new ArrayList<>();

        changes.client((topic, change) -> Mono.just(turn.add(change.get())))
                .blocking()
                .enqueueAll(Mails.class, List.of("a", "b"), Mails::send);
        cluster.assertRuns();
        Flux.fromIterable(turn).concatMap(changes.orElse(event -> Mono.empty())).blockLast(LIMIT);

        cluster.assertRuns("a", "b");
    }

    @Test
    void a_deletion_that_later_tasks_would_overtake_is_refused() {
        String name = cluster.send("kept", LATER);

        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.jobs().delete(name)))
                .hasMessageContaining("cure: call cancel");
        assertThat(cluster.jobs().status(name)).isNotNull();
        cluster.jobs().delete(name);
        assertThat(cluster.jobs().status(name)).isNull();
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_neither_found_nor_run_before_the_commit(Shop shop) {
        shop.inJpa(status -> {
            String name = shop.send("committed", TaskOptions.now());
            shop.client().immediately().blocking().enqueue(Mails.class, mails -> mails.send("at once"));
            await().atMost(LIMIT).until(() -> !RUNS.isEmpty());

            assertThat(shop.jobs().status(name)).isNull();
            assertThat(shop.jobs().cancel(name)).isFalse();
            assertThat(RUNS).containsExactly("at once");
        });

        shop.assertRuns("at once", "committed");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void the_arguments_of_a_task_in_a_transaction_have_at_most_512_kib(Shop shop) {
        String largest = "x".repeat(512 * 1024 - "[\"\"]".length());

        shop.inJpa(status -> {
            assertThatThrownBy(() -> shop.send(largest + "x"))
                    .hasMessageContaining("at most")
                    .hasMessageNotContaining("xxx");
            shop.send(largest);
        });

        shop.assertRuns(largest);
    }
}
