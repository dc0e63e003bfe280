package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.ScheduledJob;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import dev.inlay.job.TaskReceipt.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.transaction.TransactionDefinition;

/** Tasks with keys in transactions. */
@Tag("slow")
class DuplicateTaskTests extends TaskShops {

    @ParameterizedTest
    @MethodSource("shops")
    void an_open_transaction_does_not_block_its_key_and_a_duplicate_does_not_abort_it(Shop shop) {
        shop.inJpa(status -> {
            shop.sql().execute("set transaction isolation level repeatable read");
            shop.send("duplicate", TaskOptions.now().withKey("taken"));
            shop.client()
                    .immediately()
                    .blocking()
                    .enqueue(Mails.class, mails -> mails.send("winner"), LATER.withKey("taken"));
            shop.send("duplicate", TaskOptions.now().withKey("taken"));
            shop.send("other", TaskOptions.now().withKey("other"));
        });

        shop.assertRuns("other");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void an_open_transaction_does_not_block_its_key_with_any_choice(Shop shop) {
        for (OnDuplicate choice : List.of(OnDuplicate.REPLACE, OnDuplicate.RUN_AGAIN)) {
            TaskOptions options = TaskOptions.now().withKey("shared").onDuplicate(choice);
            // A tenant has a connection for each transaction.
            TENANT.set(shop.name());

            shop.inJdbc(TransactionDefinition.PROPAGATION_REQUIRED, outer -> {
                shop.send("open", options);
                shop.inJdbc(TransactionDefinition.PROPAGATION_REQUIRES_NEW, inner -> shop.send("committed", options));
                await().atMost(LIMIT).until(() -> RUNS.contains("committed"));
            });

            shop.assertRuns("committed", "open");
            RUNS.clear();
        }
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_duplicate_is_predicted_in_the_transaction_and_decided_after_its_commit(Shop shop) {
        TaskOptions replace = TaskOptions.now().withKey("replaced").onDuplicate(OnDuplicate.REPLACE);
        shop.send("old", LATER.withKey("replaced"));
        shop.send("kept", LATER.withKey("kept"));

        shop.inJpa(status -> {
            shop.send("rolled back", replace);
            status.setRollbackOnly();
        });
        shop.inJpa(status -> {
            assertThat(Stream.of(
                                    LATER.withKey("replaced").onDuplicate(OnDuplicate.REPLACE),
                                    TaskOptions.now().withKey("kept").onDuplicate(OnDuplicate.RUN_AGAIN),
                                    TaskOptions.now().withKey("kept").withConcurrencyKey("a"),
                                    LATER.withKey("new"))
                            .map(options -> shop.jobs().submit(Mails.class, mails -> mails.send("never"), options)))
                    .allMatch(TaskReceipt::isProvisional)
                    .extracting(TaskReceipt::outcome)
                    .containsExactly(Outcome.REPLACED, Outcome.DROPPED, Outcome.DROPPED, Outcome.ENQUEUED);
            shop.send("latest", replace.withConcurrencyKey("a"));
            shop.jobs().enqueueAll(Mails.class, List.of("a", "b"), Mails::send, TaskOptions.now()::withConcurrencyKey);
        });

        shop.assertRuns("latest", "a", "b");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_running_task_is_followed_by_the_task_that_it_commits_under_its_own_key(Shop shop) {
        TaskOptions again = TaskOptions.now().withKey("chain").onDuplicate(OnDuplicate.RUN_AGAIN);
        Mails.afterSend = text -> {
            if (text.equals("first round")) {
                shop.inJpa(status -> shop.send("second round", again));
                await().atMost(LIMIT).until(() -> isStored(shop, "chain", "second round"));
            }
        };

        shop.send("first round", again);

        shop.assertRuns("first round", "second round");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void the_items_of_a_key_apply_in_their_order(Shop shop) {
        List<String> items = List.of(
                "REPLACE a", "REPLACE a2", "DROP a3", "DROP b", "DROP b2", "DROP c", "REPLACE c2", "RUN_AGAIN c3");

        shop.inJpa(status -> shop.jobs().enqueueAll(Mails.class, items, Mails::send, item -> {
            String[] parts = item.split(" ");
            return LATER.withKey("order-" + parts[1].charAt(0)).onDuplicate(OnDuplicate.valueOf(parts[0]));
        }));
        await().atMost(LIMIT)
                .until(() -> isStored(shop, "order-a", "REPLACE a2")
                        && isStored(shop, "order-b", "DROP b")
                        && isStored(shop, "order-c", "REPLACE c2"));
    }

    private static boolean isStored(Shop shop, String key, String text) {
        ScheduledJob task = shop.jobs().get(TaskNames.of("Mails.send", key));
        return task != null && List.of(text).equals(task.data(List.class));
    }

    @Test
    void tasks_run_although_their_instance_has_not_seen_the_commit() {
        cluster.inJpa(status -> {
            cluster.send("plain");
            cluster.send("keyed", TaskOptions.now().withKey("crash"));
            cluster.send("duplicate", TaskOptions.now().withKey("crash"));
            cluster.send(
                    "chosen",
                    TaskOptions.now()
                            .withKey("choice")
                            .onDuplicate(OnDuplicate.REPLACE)
                            .withConcurrencyKey("a"));
            cluster.sql().execute("commit");
            status.setRollbackOnly();
        });

        cluster.assertRuns("plain", "keyed", "chosen");
    }
}
