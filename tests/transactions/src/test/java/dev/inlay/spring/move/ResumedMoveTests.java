package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.move.MovingShop.Placed;
import dev.inlay.state.StateOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;

/** A move that has stopped goes on at the next start. */
@Tag("slow")
class ResumedMoveTests extends AbstractMoveTests {

    private static final String RECORD = "move/default/shop";

    @Test
    void aKeyThatTheClusterRefusesIsNamedAndLaterChangesOfTheSourceReplaceTheCopies() {
        Database database = Server.MARIADB.create();
        String tooLong = "z".repeat(1_000);
        try (Shop former = start(Stream.of())) {
            former.state().saveAll(Map.of("changed", "old", "deleted", "old", tooLong, "old"));
        }
        try (Shop member = start(database.cluster(), WITHOUT_MOVE)) {
            member.state().save("own", "new");
        }

        assertThatThrownBy(() -> move(Source.FILE, database))
                .hasStackTraceContaining("the key 'shop||" + tooLong + "' cannot be stored");
        assertThat(database.count("inlay_state where id = 'shop||deleted'")).isOne();
        assertThatThrownBy(() -> start(database.cluster(), WITHOUT_MOVE)).hasStackTraceContaining("is not complete");

        try (Shop former = start(Stream.of())) {
            former.state().save("changed", "new");
            former.state().deleteAll(List.of("deleted", tooLong));
        }
        try (Shop member = move(Source.FILE, database)) {
            assertThat(member.state().get("changed", String.class)).contains("new");
            assertThat(member.state().get("deleted", String.class)).isEmpty();
            assertThat(member.state().get("own", String.class)).contains("new");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatAFormerClusterHasDeletedSinceGoesAndTheClustersOwnStays(boolean isConfigured, CapturedOutput output) {
        Database database = Server.POSTGRESQL.create();
        String[] byDefault = {};
        String[] configured = {STATE_IN_REDIS};
        String[] properties = isConfigured ? configured : byDefault;
        try (Shop member = start(Stream.concat(database.cluster(), Source.REDIS.connection()), properties)) {
            member.jobs().schedule("own", JobOptions.every(HOUR));
        }
        subscribe(Source.CLUSTER_IN_REDIS, properties);
        try (Shop former = start(withoutListeners(), properties)) {
            former.jobs().schedule("deleted", JobOptions.every(HOUR));
            former.jobs().schedule("kept", JobOptions.every(HOUR));
            former.events().publish("pubsub", "orders", new Placed(0));
        }
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id < 0)");
        assertThatThrownBy(() -> move(Source.REDIS, database, properties)).hasStackTraceContaining("full_disk");
        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");
        assertThat(jobs(database)).containsExactlyInAnyOrder("own", "kept", "deleted");
        assertThatThrownBy(() -> move(Source.REDIS, database, isConfigured ? byDefault : configured))
                .hasStackTraceContaining((isConfigured ? "Restore" : "Remove") + " the component 'statestore'");
        try (Shop former = start(withoutListeners(), properties)) {
            former.jobs().delete("deleted");
        }

        move(Source.REDIS, database, properties).close();

        assertThat(jobs(database)).containsExactlyInAnyOrder("own", "kept");
        assertThat(database.count("inlay_cluster_jobs where job_key like '%move/%'"))
                .isZero();
        assertThat(output).doesNotContain("has changed since the last attempt");
    }

    private static Stream<String> withoutListeners() {
        return Stream.concat(Source.CLUSTER_IN_REDIS.properties(), Stream.of("shop.listens=false"));
    }

    private static List<String> jobs(Database database) {
        return Stream.of("own", "kept", "deleted")
                .filter(name -> database.count("inlay_cluster_jobs where job_key like '%||" + name + "'") > 0)
                .toList();
    }

    @Test
    void theStoredRecordOfAnUnfinishedMoveKeepsMembersAwayUntilItIsDeleted() {
        Database database = Server.POSTGRESQL.create();
        start(database.cluster()).close();
        database.jdbc().update("insert into inlay_cluster_documents (name, content) values (?, ?)", RECORD, """
                {"phase":"MOVING","source":"/data/shop.db","fingerprint":"0a1b","existing":3,"ended":0}""");
        assertThatThrownBy(() -> start(database.cluster()))
                .hasStackTraceContaining("from /data/shop.db into the cluster is not complete");

        database.jdbc()
                .update("update inlay_cluster_documents set content = '{\"version\":99}' where name = ?", RECORD);
        assertThatThrownBy(() -> move(Source.FILE, database)).hasStackTraceContaining("format version 99");

        database.jdbc().update("delete from inlay_cluster_documents where name = ?", RECORD);
        start(database.cluster()).close();
    }

    @Test
    void aMoveThatStopsAmongTheEventsGoesOnWithTheNextOne() {
        Database database = Server.POSTGRESQL.create();
        subscribe(Source.FILE);
        try (Shop former = start(Stream.of(), "shop.listens=false")) {
            former.state().save("session", "ann", StateOptions.expiringAfter(HOUR));
            PublishOptions large = PublishOptions.DEFAULT.withKey("ann").withTimeToLive(HOUR);
            for (int n = 0; n < 6; n++) {
                former.events().publish("pubsub", "orders", Map.of("number", n, "text", "x".repeat(200_000)), large);
            }
        }
        createTables(database);
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 3)");

        assertThatThrownBy(() -> move(Source.FILE, database)).hasStackTraceContaining("full_disk");
        assertThat(database.count("inlay_pubsub_messages where expires_at between now() + '50 min' and now() + '1 h'"))
                .isEqualTo(3);

        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");
        try (Shop member = start(database.dataSource())) {
            await().atMost(LIMIT).until(() -> RUNS.contains("event 5"));
            assertThat(runs("event"))
                    .isEqualTo(IntStream.range(0, 6).mapToObj(n -> "event " + n).toList());
            assertThat(member.state().get("session", String.class)).contains("ann");
        }
    }

    @Test
    void aResumedMoveDoublesNoEventOfATopicThatIsInTheFileAndInRedis() {
        Database database = Server.POSTGRESQL.create();
        leaveEvents(Source.REDIS, 0, 2);
        leaveEvents(Source.REDIS_ONLY, 2, 5, WITHOUT_MOVE);
        createTables(database);
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 3)");
        assertThatThrownBy(() -> move(Source.REDIS, database)).hasStackTraceContaining("full_disk");
        assertThat(database.count("inlay_pubsub_messages")).isEqualTo(3);
        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");

        move(Source.REDIS, database, "shop.listens=false").close();

        assertThat(database.count("inlay_pubsub_messages")).isEqualTo(5);
        assertEventsArrive(database, 5);
    }
}
