package dev.inlay.services.mysql;

import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentFactory;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.ReleasedClusterTasksKit;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Opens the first version of the tables for members, jobs, locks and events. */
class StoredMySqlClusterTests {

    private static final String FIXTURE = "/cluster-mysql.sql";
    private static final Instant DUE = Instant.parse("2026-11-02T08:00:00Z");

    @RegisterExtension
    final Components components = new Components();

    private static String load(Vendor vendor, String fixture, String change) throws IOException {
        MySqlServer server = MySqlServer.shared(vendor);
        String database = server.createDatabase();
        server.execute("USE " + database + ";\n" + new Fixture(fixture).text() + change);
        return server.jdbcUrl(database);
    }

    @ParameterizedTest
    @CsvSource({
        "MARIADB, after-89d4ba38, 1798841280335795",
        "MYSQL, after-89d4ba38, 1798841280335795",
        "MARIADB, 29c4e4d7, 1798923747762620",
        "MYSQL, 29c4e4d7, 1798923747762620"
    })
    void membersDocumentsAndJobsOpenWhole(Vendor vendor, String release, long version) throws IOException {
        // The lease that has ended moves into the past of any server's clock.
        String url =
                load(vendor, release + FIXTURE, "UPDATE inlay_cluster_members SET expires_at = 1 WHERE id = 'gone'");
        ClusterStore cluster = components.open(Components.manifest("ClusterStore", url), ClusterStore.class);
        JobStore jobs = cluster.jobs("sales", "shop");

        assertThat(result(cluster.list()).version()).isEqualTo(version);
        assertThat(result(cluster.evictExpired().then(cluster.list())).rows())
                .containsExactly(new MemberStore.Row(
                        "shop/Zürich", "{\"port\":1}", new MemberStore.Acknowledgement(7, "[[\"Cart\",\"7\"]]")));
        assertThat(result(cluster.document("keys"))).isEqualTo("東京");
        List<Trigger> due =
                result(jobs.join("vm:1", "").then(jobs.claimDue(DUE, 10))).triggers();
        assertThat(due).extracting(job -> job.job().getName()).containsExactlyInAnyOrder("scheduled", "claimed");
        assertThat(due).extracting(job -> job.progress().due()).containsOnly(DUE);
        assertThat(result(jobs.load(due)))
                .containsOnly(Optional.of(Any.newBuilder()
                        .setTypeUrl("tea")
                        .setValue(ByteString.copyFrom(new byte[] {0, -1}))
                        .build()));
        assertThat(result(jobs.failedTriggers()
                                .list(FailedJobs.prefixOf(due.get(0).job()), 10, DUE))
                        .triggers())
                .singleElement()
                .hasFieldOrPropertyWithValue("reason", "no paper");
    }

    @ParameterizedTest
    @CsvSource({
        "MARIADB, after-89d4ba38, 1798841280585504",
        "MYSQL, after-89d4ba38, 1798841280585504",
        "MARIADB, 29c4e4d7, 1798923748245020",
        "MYSQL, 29c4e4d7, 1798923748245020"
    })
    void locksAndEventsOpenWhole(Vendor vendor, String release, long token) throws IOException {
        // The server's clock cannot be set, so the expiry that has passed moves into the past of any clock.
        String url = load(vendor, release + FIXTURE, "UPDATE inlay_pubsub_messages SET expires_at = 1 WHERE id = 3");
        LockStore locks = components.open(Components.manifest("LockStore", url), LockStore.class);
        MessageBroker broker = components.open(Components.manifest("Broker", url), MessageBroker.class);
        Duration hour = Duration.ofHours(1);

        assertThat(Calls.await(locks.tryLock("Zürich", "bob", hour))).isNull();
        assertThat(result(locks.renew("Zürich", "ann", hour))).isTrue();
        assertThat(result(locks.tryLock("free", "ann", hour))).isGreaterThan(token);
        List<BrokerMessage> received = result(Flux.<BrokerMessage>create(sink -> sink.onDispose(broker.subscribe(
                                new SubscribeRequest("Käufe", "billing", Map.of(), 1, Mono.never()),
                                message -> Mono.fromRunnable(() -> sink.next(message)))
                        .subscribe()))
                .take(2)
                .collectList());
        assertThat(received).extracting(BrokerMessage::data).containsExactly(new byte[] {1}, new byte[] {2, -1});
        assertThat(received.get(1).metadata()).isEqualTo(Map.of("partitionKey", "ann", "ttlInSeconds", "2000000000"));
    }

    @ParameterizedTest
    @CsvSource({"ClusterStore, inlay_cluster_version", "LockStore, inlay_locks_version", "Broker, inlay_pubsub_version"
    })
    void newerTablesAreRefused(String kind, String mark) throws IOException {
        String url = load(Vendor.MARIADB, "29c4e4d7" + FIXTURE, "INSERT INTO " + mark + " VALUES (99)");

        assertThatThrownBy(() -> components.open(Components.manifest(kind, url), Component.class))
                .hasMessageContainingAll("format version 99", "up to 1");
    }

    @Nested
    class TasksInMySql extends Tasks {
        TasksInMySql() {
            super(Vendor.MYSQL);
        }
    }

    @Nested
    class TasksInMariaDb extends Tasks {
        TasksInMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    abstract static class Tasks extends ReleasedClusterTasksKit {

        private final Vendor vendor;
        private String url = "";

        Tasks(Vendor vendor) {
            this.vendor = vendor;
        }

        @Override
        protected Failure failure() {
            return new Failure(Instant.parse("2026-11-02T08:55:25.109225Z"), "c0d0b242727a1e53", "vm:17456");
        }

        @Override
        protected ComponentFactory factory() {
            return Components.factory("ClusterStore", url);
        }

        @Override
        protected Map<String, String> load() throws IOException {
            url = StoredMySqlClusterTests.load(vendor, "29c4e4d7/cluster-tasks-mysql.sql", "");
            return Map.of();
        }
    }
}
