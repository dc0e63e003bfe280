package dev.inlay.services.mysql;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** A new database, and components on it, for the tests of what MySQL and MariaDB do in another way than PostgreSQL. */
abstract class DatabaseFixture {

    static final Duration HOUR = Duration.ofHours(1);

    /** Below the timeout of a call, and of a wait for a lock. */
    static final Duration SOON = Duration.ofSeconds(15);

    static final List<String> SIMILAR = List.of("cafe", "Cafe", "cafe ", "café", "😀", "😁", "it's");

    @RegisterExtension
    final Components components = new Components();

    final Vendor vendor;
    final MySqlServer server;
    final String database;
    final String url;
    final List<Disposable> subscriptions = new ArrayList<>();
    final List<String> received = new CopyOnWriteArrayList<>();

    DatabaseFixture(Vendor vendor) {
        this.vendor = vendor;
        this.server = MySqlServer.shared(vendor);
        this.database = server.createDatabase();
        this.url = server.jdbcUrl(database);
    }

    @AfterEach
    void unsubscribe() {
        subscriptions.forEach(Disposable::dispose);
    }

    ClusterStore cluster(String itsUrl) {
        return components.open(Components.manifest("ClusterStore", itsUrl), ClusterStore.class);
    }

    JobStore jobs() {
        JobStore jobs = cluster(url).jobs("default", "shop");
        Calls.await(jobs.join("one", ""));
        return jobs;
    }

    MessageBroker broker() {
        return components.open(Components.manifest("Broker", url), MessageBroker.class);
    }

    static Trigger job(String name) {
        return TestJobs.trigger(name, TestJobs.ofApp("shop"), Instant.EPOCH.plusSeconds(1));
    }

    static BrokerMessage message(String topic, String key, String text) {
        return new BrokerMessage(
                topic,
                text.getBytes(StandardCharsets.UTF_8),
                key.isEmpty() ? Map.of() : Map.of(BrokerMessage.KEY, key));
    }

    /** The handler of the key {@code stuck} never ends. */
    void subscribe(MessageBroker broker, String topic) {
        Calls.await(broker.createGroup(topic, ""));
        subscriptions.add(broker.subscribe(
                        SubscribeRequest.of(topic),
                        message -> "stuck".equals(message.key())
                                ? Mono.never()
                                : Mono.fromRunnable(
                                        () -> received.add(new String(message.data(), StandardCharsets.UTF_8))))
                .subscribe());
    }

    static void eventually(ThrowingRunnable assertions) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertions);
    }

    /** One of the application, with the server's isolation level, repeatable read. */
    Connection openTransaction(String statement) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        try (Statement each = connection.createStatement()) {
            each.execute(statement);
        }
        return connection;
    }
}
