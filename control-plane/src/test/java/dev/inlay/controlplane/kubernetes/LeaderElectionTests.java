package dev.inlay.controlplane.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

@EnableKubernetesMockClient(crud = true, https = false)
@Tag("slow")
class LeaderElectionTests {

    private static final String NAMESPACE = "dapr-system";
    private static final String LEASE = "operator.dapr.io";
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final AtomicBoolean apiServerUnreachable = new AtomicBoolean();
    private @Nullable KubernetesClient client;
    private @Nullable KubernetesClient unreachableClient;

    @BeforeEach
    void setUp() {
        clock.advanceTimeBy(Duration.ofDays(20_000));
        unreachableClient = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(client().getConfiguration())
                        .withMasterUrl("http://127.0.0.1:1")
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    @AfterEach
    void tearDown() {
        Objects.requireNonNull(unreachableClient).close();
        clock.dispose();
    }

    private KubernetesClient client() {
        return Objects.requireNonNull(client, "set before each test");
    }

    private KubernetesClient currentClient() {
        return apiServerUnreachable.get() ? Objects.requireNonNull(unreachableClient) : client();
    }

    private LeaderElection replica(String name, ProgramMetrics metrics) {
        return new LeaderElection(this::currentClient, NAMESPACE, LEASE, name, () -> {}, () -> {}, metrics, time);
    }

    private LeaderElection replica(String name) {
        return replica(name, new ProgramMetrics());
    }

    /** Advances the virtual time and lets the replicas try to acquire the lease at each interval. */
    private void advance(Duration duration, LeaderElection... replicas) {
        for (Duration passed = Duration.ZERO; passed.compareTo(duration) < 0; passed = passed.plus(RETRY)) {
            clock.advanceTimeBy(RETRY);
            for (LeaderElection replica : replicas) {
                replica.tryAcquireOrRenew();
            }
        }
    }

    private void setHolder(String holder) {
        client().leases()
                .inNamespace(NAMESPACE)
                .withName(LEASE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"holderIdentity\":\"" + holder + "\"}}");
    }

    @Test
    void aReplicaStaysTheLeaderWhileItRenewsTheLease() {
        LeaderElection one = replica("one");
        LeaderElection other = replica("other");

        advance(Duration.ofMinutes(2), one, other);

        assertThat(one.isLeading()).isTrue();
        assertThat(other.isLeading()).isFalse();
    }

    @Test
    void anotherReplicaTakesOverWithinTwentySecondsAfterAKillAndAtOnceAfterAShutdown() {
        LeaderElection killed = replica("killed");
        LeaderElection other = replica("other");
        advance(RETRY, killed, other);
        advance(Duration.ofSeconds(18), other);
        assertThat(other.isLeading()).isTrue();
        assertThat(killed.isLeading()).isFalse();

        other.dispose();
        LeaderElection third = replica("third");
        advance(RETRY, third);

        assertThat(third.isLeading()).isTrue();
    }

    @Test
    void aReplicaThatLostTheLeaseCanBecomeTheLeaderAgain() {
        LeaderElection only = replica("only");
        for (int times = 0; times < 3; times++) {
            advance(RETRY, only);
            assertThat(only.isLeading()).isTrue();
            setHolder("another replica");
            advance(RETRY, only);
            assertThat(only.isLeading()).isFalse();

            advance(Duration.ofSeconds(16), only);

            assertThat(only.isLeading()).isTrue();
        }
        client().leases().inNamespace(NAMESPACE).withName(LEASE).delete();
        advance(RETRY, only);
        assertThat(only.isLeading()).isTrue();
    }

    @Test
    void withoutTheApiServerThereIsNoLeaderAndAMetricReportsIt() {
        ProgramMetrics metrics = new ProgramMetrics();
        LeaderElection only = replica("only", metrics);
        advance(RETRY, only);
        assertThat(metrics.scrape()).contains("inlay_leader_election_led{lease=\"operator.dapr.io\"} 1");

        apiServerUnreachable.set(true);
        advance(Duration.ofSeconds(12), only);
        assertThat(only.isLeading()).isFalse();
        advance(Duration.ofSeconds(45), only);
        assertThat(metrics.scrape())
                .contains(
                        "inlay_leader_election_led{lease=\"operator.dapr.io\"} 0",
                        "inlay_leader_election_leading{lease=\"operator.dapr.io\"} 0");

        apiServerUnreachable.set(false);
        advance(RETRY, only);
        assertThat(only.isLeading()).isTrue();
        assertThat(metrics.scrape()).contains("inlay_leader_election_led{lease=\"operator.dapr.io\"} 1");
    }

    @Test
    void aLeaseWithoutContentIsAcquired() {
        client().resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withName(LEASE)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        LeaderElection only = replica("only");

        advance(RETRY, only);

        assertThat(only.isLeading()).isTrue();
    }

    @Test
    void leaderTasksAreRetriedUntilTheyStartAndStopWhenLeadershipIsLost() throws InterruptedException {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        AtomicBoolean fails = new AtomicBoolean(true);
        LeaderElection election = new LeaderElection(
                this::currentClient,
                NAMESPACE,
                LEASE,
                "only",
                () -> {
                    calls.add("lead");
                    if (fails.getAndSet(false)) {
                        throw new IllegalStateException("not yet");
                    }
                },
                () -> calls.add("loss"),
                new ProgramMetrics(),
                TimeSource.system());
        election.start();
        assertThat(calls.poll(10, TimeUnit.SECONDS)).isEqualTo("lead");
        assertThat(calls.poll(10, TimeUnit.SECONDS)).isEqualTo("lead");

        setHolder("another replica");

        assertThat(calls.poll(10, TimeUnit.SECONDS)).isEqualTo("loss");
        election.dispose();
    }
}
