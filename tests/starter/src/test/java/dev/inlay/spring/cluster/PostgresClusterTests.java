package dev.inlay.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.SubscriptionStatus;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.apps.ActuatorClient;
import dev.inlay.spring.cluster.ShopApplication.Customer;
import dev.inlay.spring.cluster.ShopApplication.Visit;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications that have nothing in common but a PostgreSQL. */
@Tag("slow")
class PostgresClusterTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final List<String> CUSTOMERS =
            IntStream.range(0, 30).mapToObj(n -> "customer-" + n).toList();

    /** Has neither a web server nor actors. */
    @ImportAutoConfiguration({InlayAutoConfiguration.class, InlayPostgresAutoConfiguration.class})
    static class Worker {}

    /** The old version of an application. */
    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayMethodAutoConfiguration.class
    })
    static class Billing {

        @Topic(name = "payments", match = "event.data.startsWith('paid')")
        void paid(String payment) {}
    }

    /** The new version has one more listener for the topic. */
    static class BillingWithRefunds extends Billing {

        final Set<String> refunds = ConcurrentHashMap.newKeySet();

        @Topic(name = "payments", match = "event.data.startsWith('refunded')")
        void refunded(String payment) {
            refunds.add(payment);
        }
    }

    /** The versions of an application whose enum gets a constant. */
    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayPostgresAutoConfiguration.class,
        InlayMethodAutoConfiguration.class
    })
    abstract static class Books {

        final Set<Integer> booked = ConcurrentHashMap.newKeySet();
    }

    static class BooksForCards extends Books {

        enum Method {
            CARD
        }

        record Paid(int order, Method method) {}

        @Topic(name = "payments")
        void book(Paid paid) {
            booked.add(paid.order());
        }
    }

    static class BooksForWallets extends Books {

        enum Method {
            CARD,
            WALLET
        }

        record Paid(int order, Method method) {}

        @Topic(name = "payments")
        void book(Paid paid) {
            booked.add(paid.order());
        }
    }

    private final Deque<ConfigurableApplicationContext> applications = new ArrayDeque<>();
    private EmbeddedPostgres postgres;
    private String user = "postgres";

    @TempDir
    Path home;

    @BeforeEach
    void startDatabase() throws IOException {
        postgres = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
    }

    @AfterEach
    void stop() throws IOException {
        applications.forEach(ConfigurableApplicationContext::close);
        postgres.close();
    }

    private ConfigurableApplicationContext start(Class<?> type, String appId, String instance, String... more) {
        applications.push(new SpringApplicationBuilder(type)
                .web(type == ShopApplication.class ? WebApplicationType.REACTIVE : WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(more)
                .run(
                        "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                        "--spring.datasource.username=" + user,
                        "--inlay.cluster.store=postgresql",
                        // No lease is to end on a busy machine.
                        "--inlay.cluster.lease=10s",
                        // So that a test need not wait for it.
                        "--inlay.actors.drain-timeout=1ms",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.isolated=false",
                        "--HOME=" + home,
                        "--instance=" + instance,
                        "--spring.application.name=" + appId,
                        "--spring.main.banner-mode=off",
                        "--spring.reactor.netty.shutdown-quiet-period=0s",
                        "--server.port=0",
                        "--management.health.redis.enabled=false",
                        "--management.endpoint.health.probes.enabled=true",
                        "--management.endpoint.health.show-details=always",
                        "--management.endpoints.web.exposure.include=health,inlay"));
        return applications.getFirst();
    }

    private static List<Visit> visitAll(InlayRuntime caller) {
        return visitAll(caller.client(ActorClient.class));
    }

    private static List<Visit> visitAll(ActorClient actors) {
        return CUSTOMERS.stream()
                .map(id -> actors.proxy(Customer.class, id).visit())
                .toList();
    }

    @Test
    void oneDatabaseAndOnePropertyGiveAllBuildingBlocksAcrossInstances() {
        ConfigurableApplicationContext first = start(ShopApplication.class, "shop", "a");
        ConfigurableApplicationContext second = start(ShopApplication.class, "shop", "b");
        InlayRuntime a = first.getBean(InlayRuntime.class);
        InlayRuntime b = second.getBean(InlayRuntime.class);
        InlayRuntime worker = start(Worker.class, "worker", "c").getBean(InlayRuntime.class);

        await().atMost(LIMIT)
                .until(() -> Stream.of(a, b, worker)
                        .allMatch(each ->
                                each.client(RawActorClient.class).members().size() == 2
                                        && ManagedRuntime.of(each).clusterStatus().members().stream()
                                                        .filter(member -> member.isServing()
                                                                && member.app()
                                                                        .appId()
                                                                        .equals("shop"))
                                                        .count()
                                                == 2));

        MeterRegistry meters = first.getBean(MeterRegistry.class);
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(meters.get("inlay.cluster.lease").gauge().value()).isOne();
            assertThat(meters.get("inlay.cluster.members").gauge().value()).isEqualTo(3);
        });

        a.state().blocking().save("order", "tea");
        assertThat(b.state().blocking().get("order", String.class)).contains("tea");

        assertThat(a.client(LockClient.class).blocking().tryLock("report")).isPresent();
        assertThat(b.client(LockClient.class).blocking().tryLock("report")).isEmpty();

        assertThat(IntStream.range(0, 40)
                        .mapToObj(n -> worker.invoke().blocking().get("shop", "/instance", Visit.class)))
                .extracting(Visit::instance)
                .containsOnly("a", "b");

        List<Visit> visits = visitAll(a);
        assertThat(visits).extracting(Visit::instance).containsOnly("a", "b");
        assertThat(visitAll(b))
                .isEqualTo(visits.stream()
                        .map(visit -> new Visit(visit.instance(), 2))
                        .toList());

        worker.client(PublishClient.class).blocking().publish("pubsub", "orders", "tea");
        a.client(JobClient.class).blocking().schedule("report", JobOptions.after(Duration.ofMillis(100)));
        b.client(ActorClient.class).proxy(Customer.class, "ann").remindLater();
        await().atMost(LIMIT).until(() -> ShopApplication.CALLS.size() >= 3);

        ActuatorClient actuator = new ActuatorClient(second);
        await().atMost(LIMIT)
                .untilAsserted(() -> actuator.get(200, "/inlay")
                        .jsonPath("members.items[*].appId")
                        .isEqualTo(List.of("shop", "shop", "worker"))
                        .jsonPath("members.items[*].self")
                        .isEqualTo(List.of(true, false, false)));
        actuator.get(200, "/health")
                .jsonPath("components.inlay.components.inlay-cluster.details.members")
                .isEqualTo(3);

        first.close();
        assertThat(visitAll(worker)).containsOnly(new Visit("b", 3));
        assertThat(ShopApplication.CALLS).containsExactlyInAnyOrder("event tea", "job", "reminder ann");
        assertThat(home).as("has no local files").isEmptyDirectory();
    }

    @Test
    void withoutPortsActorsAreCalledThroughTheDatabaseInTheEncryptionOfTheirState() throws IOException {
        Path secrets = Files.writeString(home.resolve("secrets.json"), "{\"key\": \"" + "ab".repeat(16) + "\"}");
        Path manifests = Files.createDirectory(home.resolve("components"));
        Files.writeString(manifests.resolve("components.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: secrets}
                spec: {type: secretstores.local.file, version: v1, metadata: [{name: secretsFile, value: '%s'}]}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                auth: {secretStore: secrets}
                spec:
                  type: state.postgresql
                  version: v2
                  metadata:
                  - {name: actorStateStore, value: 'true'}
                  - {name: encryptActorState, value: 'true'}
                  - {name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}
                """.formatted(secrets));
        try (ServerSocket taken = new ServerSocket(0)) {
            String[] properties = {
                "inlay.cluster.calls=database",
                "inlay.internal-grpc-port=" + taken.getLocalPort(),
                "inlay.resources-paths=" + manifests
            };
            ConfigurableApplicationContext first = start(ShopApplication.class, "shop", "a", properties);
            sql(
                    "create table copies (frames bytea); create function copy() returns trigger language plpgsql as"
                            + " 'begin insert into copies values (new.frames); return new; end';"
                            + " create trigger copy after insert on inlay_cluster_mailbox for each row execute function copy()");
            InlayRuntime a = first.getBean(InlayRuntime.class);
            InlayRuntime b =
                    start(ShopApplication.class, "shop", "b", properties).getBean(InlayRuntime.class);
            InlayRuntime worker = start(Worker.class, "worker", "c").getBean(InlayRuntime.class);
            await().atMost(LIMIT)
                    .until(() -> Stream.of(a, b, worker)
                            .allMatch(each ->
                                    each.client(RawActorClient.class).members().size() == 2));

            assertThat(visitAll(a)).containsOnly(new Visit("a", 1), new Visit("b", 1));
            assertThat(visitAll(b)).containsOnly(new Visit("a", 2), new Visit("b", 2));
            ActuatorClient actuator = new ActuatorClient(first);
            actuator.get(200, "/health/inlay/inlay-cluster")
                    .jsonPath("details.membersCalledThroughDatabase")
                    .isEqualTo(1);
            actuator.get(200, "/inlay")
                    .jsonPath("members.items[?(@.calledThroughDatabase)].self")
                    .isEqualTo(false)
                    .jsonPath("members.items[?(@.calledThroughDatabase)].address")
                    .doesNotExist();
            assertThatThrownBy(() -> worker.invoke().blocking().get("shop", "/instance", Visit.class))
                    .hasMessageContainingAll("service invocation needs a network", "inlay.cluster.calls=database");
            assertThatThrownBy(() -> visitAll(worker))
                    .hasMessageContainingAll("another application's actor needs a network", "inlay.cluster.calls=auto");
            first.close();
            assertThat(visitAll(b)).containsOnly(new Visit("b", 3));
        }
        assertThat(sql("select string_agg(encode(frames, 'escape'), ' ') from copies"))
                .contains("||key")
                .doesNotContain("customer-", "instance");
    }

    @Test
    void aUserWhoCannotCreateTheMailboxTableStartsUnlessThePropertyDemandsIt() {
        start(Worker.class, "worker", "a", "inlay.cluster.calls=network").close();
        sql("create role clerk login; revoke create on schema public from public;"
                + " grant select, insert, update, delete on all tables in schema public to clerk");
        user = "clerk";

        assertThat(ManagedRuntime.of(start(Worker.class, "worker", "b").getBean(InlayRuntime.class))
                        .clusterStatus()
                        .hasLease())
                .isTrue();
        assertThatThrownBy(() -> start(Worker.class, "worker", "c", "inlay.cluster.calls=database"))
                .hasStackTraceContaining("create unlogged table inlay_cluster_mailbox");
    }

    /** The first value of the result; empty if there is none. */
    private String sql(String statements) {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute(statements) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An outage of the database would otherwise restart all instances, or take them all out of the load balancer. */
    @Test
    void withoutALeaseHealthIsDownAndBothProbesStayUp() throws IOException {
        ConfigurableApplicationContext shop = start(ShopApplication.class, "shop", "a");
        ActuatorClient actuator = new ActuatorClient(shop);

        postgres.close();
        await().atMost(LIMIT)
                .until(() -> !ManagedRuntime.of(shop.getBean(InlayRuntime.class))
                        .clusterStatus()
                        .hasLease());

        actuator.get(503, "/health/inlay/inlay-cluster")
                .jsonPath("details.secondsWithoutLease")
                .isNumber()
                .jsonPath("details.problem")
                .isNotEmpty();
        actuator.get(200, "/health/readiness");
        actuator.get(200, "/health/liveness");
    }

    @Test
    void anOldInstanceLeavesTheEventsOfANewListenerToTheNewInstance() {
        ConfigurableApplicationContext old = start(Billing.class, "billing", "a");
        InlayRuntime runtime = old.getBean(InlayRuntime.class);
        // It stays a member but takes no events, so the old instance gets all of them.
        ManagedRuntime.of(start(BillingWithRefunds.class, "billing", "b").getBean(InlayRuntime.class))
                .stopInbound()
                .block(LIMIT);

        Stream.of("refunded tea", "offered tea", "paid tea")
                .forEach(payment ->
                        runtime.client(PublishClient.class).blocking().publish("pubsub", "payments", payment));

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(runtime.client(RawTopicClient.class)
                                .subscriptions()
                                .block(LIMIT))
                        .extracting(SubscriptionStatus::waiting)
                        .containsExactly(1L));
        old.close();
        Set<String> refunds = start(BillingWithRefunds.class, "billing", "c").getBean(BillingWithRefunds.class).refunds;
        await().atMost(LIMIT).untilAsserted(() -> assertThat(refunds).containsExactly("refunded tea"));
    }

    @Test
    void anEventWithANewConstantReachesTheNewVersionAndIsKeptAfterARollback() {
        InlayRuntime old = start(BooksForCards.class, "books", "a").getBean(InlayRuntime.class);
        IntConsumer pay = order -> old.client(PublishClient.class)
                .blocking()
                .publish("pubsub", "payments", Map.of("order", order, "method", "WALLET"));
        RawTopicClient topics = old.client(RawTopicClient.class);
        ConfigurableApplicationContext next = start(BooksForWallets.class, "books", "b");

        IntStream.range(0, 40).forEach(pay);
        await().atMost(LIMIT).until(() -> next.getBean(Books.class).booked.size() == 40);
        assertThat(topics.deadLetters("pubsub", "payments", 1).block(LIMIT)).isEmpty();

        next.close();
        pay.accept(40);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(topics.subscriptions().block(LIMIT))
                        .extracting(SubscriptionStatus::deadLetters)
                        .containsExactly(1L));

        Books books = start(BooksForWallets.class, "books", "c").getBean(Books.class);
        topics.replay("pubsub", "payments").block(LIMIT);
        await().atMost(LIMIT).until(() -> books.booked.contains(40));
    }

    @Test
    void aJoinCancelsNoCallAndHoldsUpNoOtherActor() {
        ConfigurableApplicationContext first = start(ShopApplication.class, "shop", "a");
        ShopApplication shop = first.getBean(ShopApplication.class);
        ActorClient actors = first.getBean(ActorClient.class);
        List<CompletableFuture<Visit>> calls = CUSTOMERS.stream()
                .map(id -> actors.proxy(Customer.class, "busy-" + id).browse().toFuture())
                .toList();
        await().atMost(LIMIT).until(() -> shop.browsing.get() == calls.size());

        start(ShopApplication.class, "shop", "b");
        await().atMost(LIMIT)
                .until(() -> visitAll(actors).stream()
                        .anyMatch(visit -> visit.instance().equals("b")));
        shop.closingTime.tryEmitEmpty();

        assertThat(calls)
                .allSatisfy(call -> assertThat(call).succeedsWithin(LIMIT).isEqualTo(new Visit("a", 1)));
        assertThat(CUSTOMERS.stream()
                        .map(id -> actors.proxy(Customer.class, "busy-" + id).visit()))
                .containsOnly(new Visit("a", 2), new Visit("b", 2));
    }

    @Test
    void applicationsWithAnActorTypeOfTheSameNameKeepTheirOwnActors() {
        InlayRuntime shop = start(ShopApplication.class, "shop", "a").getBean(InlayRuntime.class);
        ConfigurableApplicationContext other = start(ShopApplication.class, "wholesale", "b");
        InlayRuntime wholesale = other.getBean(InlayRuntime.class);
        InlayRuntime worker = start(Worker.class, "worker", "c").getBean(InlayRuntime.class);
        await().atMost(LIMIT)
                .until(() -> Stream.of(shop, wholesale, worker)
                        .allMatch(each ->
                                each.client(RawActorClient.class).members().size() == 2));
        ActorClient ofWorker = worker.client(ActorClient.class);

        assertThat(visitAll(shop)).containsOnly(new Visit("a", 1));
        assertThat(visitAll(wholesale)).containsOnly(new Visit("b", 1));
        assertThat(visitAll(shop.client(ActorClient.class).ofApplication("wholesale")))
                .containsOnly(new Visit("b", 2));
        assertThat(visitAll(ofWorker.ofApplication("shop"))).containsOnly(new Visit("a", 2));
        assertThatThrownBy(() -> visitAll(worker))
                .isInstanceOfSatisfying(
                        InlayException.class, error -> assertThat(error.code()).isEqualTo(ActorError.TYPE_AMBIGUOUS))
                .hasMessageContaining("'Customer' is hosted by several applications: shop, wholesale");
        assertThat(worker.client(RawActorClient.class).members().values()).containsOnly(Set.of("Customer"));

        other.close();
        await().atMost(LIMIT)
                .until(() -> worker.client(RawActorClient.class).members().size() == 1);
        assertThat(visitAll(shop)).containsOnly(new Visit("a", 3));
        assertThat(visitAll(worker)).containsOnly(new Visit("a", 4));
        assertThatThrownBy(() -> visitAll(ofWorker.ofApplication("wholesale")))
                .hasMessageContaining("in the application 'wholesale'");
    }
}
