package dev.inlay.component.redis.internal;

import static dev.inlay.component.redis.internal.TestRuntimes.LIMIT;
import static dev.inlay.component.redis.internal.TestRuntimes.manifest;
import static dev.inlay.component.redis.internal.TestRuntimes.ok;
import static dev.inlay.component.redis.internal.TestRuntimes.options;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.message.InvokeRequest;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Three instances of an application have nothing in common but a Redis server. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class ThreeInstancesTests {

    private static final ActorKey CART = new ActorKey("Cart", "42");

    private record Call(String instance, String path) {}

    private final TestRuntimes runtimes = new TestRuntimes();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Sinks.Empty<Void> release = Sinks.empty();
    private final Sinks.Empty<Void> releaseLost = Sinks.empty();

    @TempDir
    Path folder;

    private TestRedis redis;
    private List<ManagedRuntime> instances;

    @BeforeEach
    void start() throws IOException {
        redis = TestRedis.startWithStores("dir " + folder);
        instances = Stream.of("0", "1", "2").map(this::start).toList();
        // The actor moves while hosts join.
        until(() -> instances.stream().allMatch(ThreeInstancesTests::knowsAllHosts));
    }

    @AfterEach
    void stop() throws IOException {
        release.tryEmitEmpty();
        runtimes.close();
        redis.close();
    }

    /** The jobs {@code long} and {@code lost} run until they are released. */
    private ManagedRuntime start(String name) {
        // The first clock is ahead and the last one behind, which must change nothing.
        Duration skew = Duration.ofMinutes(2).multipliedBy(1L - Integer.parseInt(name));
        Map<String, String> metadata = Map.of("redisHost", redis.address());
        RuntimeBuilder member = new RuntimeBuilder(options("shop"))
                .time(TimeSource.system().withClock(() -> Instant.now().plus(skew)))
                .factories(List.of(new RedisClusterStoreFactory()))
                .defaultActorStore("statestore")
                .component(manifest("statestore", "state.redis", metadata))
                .cluster(new ClusterSettings(
                        manifest("cluster", "cluster.redis", metadata), ClusterSettings.DEFAULT_LEASE, null));
        return runtimes.start(member, CART.type(), request -> {
            calls.add(new Call(name, request.method()));
            Mono<Void> work = request.method().endsWith("job/lost") ? releaseLost.asMono() : Mono.empty();
            return (request.method().endsWith("job/long") ? release.asMono() : work).thenReturn(ok(name));
        });
    }

    private static boolean knowsAllHosts(ManagedRuntime instance) {
        return instance.client(RawActorClient.class).members().size() == 3;
    }

    private List<String> receivers(String path) {
        return calls.stream()
                .filter(call -> call.path().endsWith(path))
                .map(Call::instance)
                .toList();
    }

    private static String hostOfCart(ManagedRuntime caller) {
        return Objects.requireNonNull(caller.client(RawActorClient.class)
                .invoke(CART, new InvokeRequest("shop", "PUT", "add"))
                .flatMap(response -> response.body().toBytes(16))
                .map(bytes -> new String(bytes, UTF_8))
                .block(LIMIT));
    }

    private static JobSpec job(JobTarget target, String name, int repeats) {
        return new JobSpec(new JobKey(target, name), "@every 100ms", null, null, repeats, JobData.NONE, null);
    }

    private void schedule(int instance, String name, int repeats) {
        instances
                .get(instance)
                .client(RawJobClient.class)
                .schedule(job(JobTarget.APPLICATION, name, repeats), false)
                .block(LIMIT);
    }

    private boolean hasNoJobs() {
        return redis.commands().exists("{inlay.cluster/default/shop}:jobs") == 0;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    @Test
    void anActorHasOneHostAndEachTriggerRunsOnce() {
        String host = hostOfCart(instances.get(0));
        assertThat(instances).extracting(ThreeInstancesTests::hostOfCart).containsOnly(host);
        ManagedRuntime other = instances.get((Integer.parseInt(host) + 1) % 3);

        other.client(RawActorClient.class)
                .createReminder(job(JobTarget.actor(CART.type(), CART.id()), "expire", 3), false)
                .block(LIMIT);
        for (int instance = 0; instance < 3; instance++) {
            schedule(instance, "report-" + instance, 10);
        }
        until(this::hasNoJobs);

        assertThat(receivers("remind/expire")).containsExactly(host, host, host);
        assertThat(List.of(0, 1, 2))
                .allSatisfy(instance ->
                        assertThat(receivers("job/report-" + instance)).hasSize(10));

        runtimes.stop(instances.get(Integer.parseInt(host)));
        assertThat(hostOfCart(other)).isNotEqualTo(host);
    }

    @Test
    void delaysCountByTheClockOfTheDatabase() {
        for (int instance = 0; instance < 3; instance++) {
            String name = "later-" + instance;
            JobClient jobs = instances.get(instance).client(JobClient.class);
            Instant before = Instant.now();

            jobs.schedule(name, JobOptions.after(Duration.ofSeconds(100)), null).block(LIMIT);

            assertThat(Objects.requireNonNull(jobs.status(name).block(LIMIT)).nextTime())
                    .isBetween(before.plusSeconds(90), Instant.now().plusSeconds(101));
        }
        schedule(0, "soon", 3);
        until(() -> receivers("job/soon").size() == 3);

        assertThat(calls).noneMatch(call -> call.path().contains("later"));
    }

    @Test
    void aRestartRepeatsOnlyTheTriggersWhoseResultsItHasLost() throws IOException {
        schedule(0, "long", 1);
        until(() -> !receivers("job/long").isEmpty());
        instances
                .get(1)
                .client(RawJobClient.class)
                .schedule(
                        new JobSpec(
                                new JobKey(JobTarget.APPLICATION, "lost"), null, "0s", null, null, JobData.NONE, null),
                        false)
                .block(LIMIT);
        until(() -> !receivers("job/lost").isEmpty());
        redis.commands().save();
        releaseLost.tryEmitEmpty();
        until(() -> redis.commands().hlen("{inlay.cluster/default/shop}:jobs") == 1);
        // Its reply comes after that for the result, so the instance knows that the result was stored.
        instances.get(1).client(RawJobClient.class).list().blockLast(LIMIT);

        int port = redis.port();
        redis.close();
        FreePorts.awaitFree(port);
        redis = TestRedis.startWithStores(port, "dir " + folder);

        until(() -> receivers("job/lost").size() == 2);
        release.tryEmitEmpty();
        until(this::hasNoJobs);
        assertThat(receivers("job/long")).hasSize(1);
        // If the restart has outlasted the leases, the actor moves while its hosts join again.
        until(() -> instances.stream().allMatch(ThreeInstancesTests::knowsAllHosts)
                && instances.stream()
                                .map(ThreeInstancesTests::hostOfCart)
                                .distinct()
                                .count()
                        == 1);
    }
}
