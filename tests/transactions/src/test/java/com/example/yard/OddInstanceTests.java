package com.example.yard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.yard.Yard.Desk;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.job.JobOptions;
import dev.inlay.lock.LockClient;
import dev.inlay.spring.internal.actuator.ComponentHealth;
import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import dev.inlay.testkit.redis.EmbeddedRedis;
import dev.inlay.time.TimeSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcTemplate;

/** An instance that cannot or must not host strands no work of its cluster. */
@Tag("slow")
class OddInstanceTests {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String UNREACHABLE = "inlay.host-address=127.0.0.2";
    private static final String NO_MEMBER = "inlay.cluster.member=false";

    private static EmbeddedPostgres postgres;
    private static EmbeddedRedis redis;
    private static int applications;

    private final String appId = "yard-" + applications++;
    private final Deque<Desk> instances = new ArrayDeque<>();

    @TempDir
    Path home;

    @BeforeAll
    static void startServers() throws IOException {
        postgres = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
        redis = EmbeddedRedis.start();
    }

    @AfterAll
    static void stopServers() throws IOException {
        redis.close();
        postgres.close();
    }

    @AfterEach
    void stop() {
        instances.forEach(each -> each.context().close());
        // The next application would get the events of this one.
        redis.commands().flushall();
    }

    private Desk start(String store, String instance, String... properties) {
        instances.push(new SpringApplicationBuilder(Yard.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.data.redis.host=127.0.0.1",
                        "spring.data.redis.port=" + redis.port(),
                        "spring.main.banner-mode=off",
                        "spring.application.name=" + appId,
                        "instance=" + instance,
                        "inlay.outbox.create-tables=true",
                        "inlay.cluster.store=" + store,
                        "inlay.cluster.calls=network",
                        "inlay.cluster.metadata." + (store.equals("redis") ? "keyPrefix" : "tablePrefix") + "="
                                + appId.replace('-', '_') + "_",
                        "inlay.components.clock.type=bindings.cron",
                        "inlay.components.clock.metadata.schedule=@every 100ms",
                        "inlay.host-address=" + Yard.ADDRESS)
                .properties(properties)
                .run("--inlay.isolated=false", "--HOME=" + home)
                .getBean(Desk.class));
        return instances.getFirst();
    }

    private void awaitDone(String... pieces) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(instances.stream().flatMap(each -> each.work().done.stream()))
                        .contains(pieces));
    }

    private void awaitOrders(String... ids) {
        for (String id : ids) {
            awaitDone("workflow " + id, "job " + id, "task " + id, "event " + id);
        }
    }

    private static void awaitWarning(Desk instance, String... parts) {
        ComponentHealthCheck check =
                new ComponentHealthCheck(instance.runtime(), LIMIT, TimeSource.system(), Stream::empty);
        await().atMost(LIMIT).untilAsserted(() -> {
            ComponentHealth health =
                    check.check(ComponentHealthCheck.CLUSTER).blockOptional().orElseThrow();
            assertThat(String.valueOf(health.details().get("warning"))).contains(parts);
            assertThat(health.status()).isEqualTo("UP");
        });
    }

    private static long keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("inlay-keep-alive"))
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "redis"})
    void aMemberThatCannotBeReachedGetsNoActorsAndSaysWhy(String store) {
        Desk server = start(store, "server");
        Desk laptop = start(store, "laptop", UNREACHABLE);

        assertThat(laptop.hostsOfShelves()).containsOnly("server");
        server.order("1");
        laptop.commit("2");

        awaitOrders("1", "2");
        awaitWarning(laptop, "gets no actors or workflows", "cannot connect to this instance at 127.0.0.2");
        awaitWarning(server, "this instance cannot connect to 127.0.0.2");
        assertThat(server.hostsOfShelves()).containsOnly("server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "redis"})
    void stateEventsJobsLocksAndCommittedWorkflowsNeedNoNetworkBetweenInstances(String store) {
        // It relays the outbox until it finds that it cannot reach the workflows.
        Desk web = start(store, "web", "inlay.cluster.role=client");
        Desk first = start(store, "first", UNREACHABLE);
        Desk second = start(store, "second", UNREACHABLE);
        awaitWarning(second, "gets no actors or workflows", "its calls of the actors and workflows there fail");

        first.runtime().state().blocking().save("order", "tea");
        assertThat(second.runtime().state().blocking().get("order", String.class))
                .contains("tea");
        assertThat(first.runtime().client(LockClient.class).blocking().tryLock("report"))
                .isPresent();
        assertThat(second.runtime().client(LockClient.class).blocking().tryLock("report"))
                .isEmpty();
        assertThat(first.hostsOfShelves()).containsOnly("first");

        second.commit("1");
        web.orderWithoutWorkflow("2");
        awaitOrders("1");
        awaitDone("job 2", "task 2", "event 2");

        first.context().close();
        assertThat(second.hostsOfShelves()).containsOnly("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "redis"})
    void aClientHostsNothingAndItsWorkGoesOnAfterItHasEnded(String store) {
        Desk server = start(store, "server");
        long threads = keepAliveThreads();
        Desk command = start(store, "command", "inlay.cluster.role=client", "stocktaking=0 0 0 2 2 *");

        assertThat(command.runtime().internalAddress()).isNull();
        assertThat(keepAliveThreads()).isLessThanOrEqualTo(threads);
        assertThat(command.hostsOfShelves()).containsOnly("server");
        command.order("1");
        awaitOrders("1");
        command.order("2");
        command.commit("3");
        command.context().close();

        awaitOrders("2", "3");
        awaitDone("binding");
        assertThat(command.work().done).isEmpty();
        assertThat(server.jobs().blocking().get("stocktaking").toString()).contains("0 0 0 1 1 *");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "redis"})
    void anInstanceThatIsNoMemberUsesTheClusterUntilTheLastMemberHasStopped(String store) {
        Desk server = start(store, "server");
        Desk command = start(store, "command", NO_MEMBER);
        command.order("1");
        command.commit("2");
        command.jobs().blocking().schedule("mail-later", JobOptions.after(Duration.ofDays(1)), "later");
        command.context().close();

        awaitOrders("1", "2");
        assertThat(server.jobs().blocking().get("mail-later")).isNotNull();

        Desk successor = start(store, "successor", NO_MEMBER);
        assertThat(successor.hostsOfShelves()).containsOnly("server");
        successor.order("3");
        server.context().close();

        assertThat(successor.hostsOfShelves()).containsOnly("successor");
        assertThat(ManagedRuntime.of(successor.runtime()).clusterStatus()).isNull();
        successor.order("4");
        awaitOrders("3", "4");
        await().atMost(LIMIT).until(() -> successor.jobs().blocking().get("mail-later") != null);
    }

    @Test
    void anInstanceThatIsNoMemberWaitsForAMemberThatIsStarting() {
        Desk server = start("postgresql", "server");
        JdbcTemplate sql = new JdbcTemplate(postgres.getPostgresDatabase());
        String members = appId.replace('-', '_') + "_cluster_members";
        String started = sql.queryForObject("select description from " + members, String.class);
        // The version of the list stays, so the member does not correct its description.
        sql.execute("update " + members
                + " set description = description::jsonb || '{\"serving\": false, \"actorTypes\": []}'");

        CompletableFuture<Desk> command = CompletableFuture.supplyAsync(
                () -> start("postgresql", "command", NO_MEMBER), task -> new Thread(task).start());
        await().during(Duration.ofSeconds(3)).atMost(LIMIT).until(() -> !command.isCompletedExceptionally());
        sql.update("update " + members + " set description = ? where description::jsonb ->> 'client' is null", started);

        assertThat(command).succeedsWithin(LIMIT);
        assertThat(command.join().hostsOfShelves()).isEqualTo(server.hostsOfShelves());
    }

    @Test
    void anInstanceThatIsNoMemberFollowsTheClockOfTheDatabaseBesideMembers() {
        Desk server = start("postgresql", "server");
        Desk command = start("postgresql", "command", NO_MEMBER, "clock-skew=5m");

        command.order("1");
        command.context().close();

        awaitOrders("1");
        assertThat(server.work().done).contains("workflow 1");
    }

    /** All leases have expired after an outage of the database, although the members still run. */
    @Test
    void anInstanceThatIsNoMemberDoesNotTakeOverAfterAnOutage() {
        start("postgresql", "server");
        Desk command = start("postgresql", "command", NO_MEMBER);

        new JdbcTemplate(postgres.getPostgresDatabase())
                .execute("begin; lock table " + appId.replace('-', '_')
                        + "_cluster_members; select pg_sleep(8); commit");

        await().during(Duration.ofSeconds(6))
                .atMost(LIMIT)
                .until(() -> ManagedRuntime.of(command.runtime()).clusterStatus() != null);
        assertThat(command.hostsOfShelves()).containsOnly("server");
    }
}
