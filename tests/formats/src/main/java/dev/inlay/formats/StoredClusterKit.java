package dev.inlay.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Row;
import dev.inlay.internal.cluster.MemberStore.Snapshot;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.peer.PeerAddress;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What each fixture of a cluster has. In the namespace {@code sales}, the member {@code shop} has a lease, and jobs that are scheduled,
 * claimed and failed. The lease of {@code billing} has ended, and its job is parked.
 */
public abstract class StoredClusterKit {

    protected static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Instant CREATED = Instant.parse("2026-11-02T08:00:00Z");
    private static final Instant DUMPED = Instant.parse("2026-11-02T10:10:00Z");
    private static final AppIdentity SHOP = new AppIdentity("shop", "sales");
    private static final JobTarget CART = JobTarget.actor("Cart", "42");
    private static final JobData BYTES = new JobData("type.example.com/shop.Report", new byte[] {0, -1, 't', 'e', 'a'});
    private static final JobData JSON =
            new JobData("type.googleapis.com/google.protobuf.BytesValue", "\n\007{\"a\":1}".getBytes(UTF_8));

    private static final String REPORT = "app||sales||shop||report";
    private static final String EXPORT = "app||sales||shop||export";

    private final Deque<Mono<Void>> closings = new ArrayDeque<>();

    /**
     * What the release has chosen at random or by the server's clock.
     *
     * @param version that of the list of members
     * @param member the id of {@code shop} in that list
     * @param port the internal port of {@code shop}
     * @param replica the id of its scheduler
     * @param failedTrigger the id of that of the reminder {@code bad}
     */
    public record Chosen(long version, String member, int port, String replica, String failedTrigger) {}

    protected abstract Chosen chosen();

    protected abstract ComponentFactory factory();

    /** Loads the fixture into its server, and returns the metadata of the store. */
    protected abstract Map<String, String> load() throws Exception;

    @AfterEach
    final void close() {
        Flux.concat(closings).blockLast(LIMIT);
    }

    @Test
    final void membersKeepTheirAcknowledgementsAndLeases() throws Exception {
        ClusterStore store = open(load());

        Snapshot stored = get(store.list());
        store.evictExpired().block(LIMIT);
        Snapshot alive = get(store.list());

        assertThat(stored.version()).isEqualTo(chosen().version());
        assertThat(stored.rows()).hasSize(2);
        assertThat(alive.version()).isGreaterThan(stored.version());
        assertThat(alive.rows())
                .extracting(Row::id, Row::acknowledgement)
                .containsExactly(tuple(chosen().member(), new Acknowledgement(stored.version(), "[[\"Cart\",\"7\"]]")));
    }

    @Test
    final void aNewMemberKnowsThoseOfTheReleaseAndHasACertificateOfTheirAuthority() throws Exception {
        Map<String, String> metadata = load();
        ClusterStore store = open(metadata);
        String keys = get(store.document("keys"));
        // By the real clock, which the handshake uses; the authority never expires.
        ManagedRuntime member = new RuntimeBuilder(RuntimeOptions.of("shipping")
                        .withNamespace("sales")
                        .withHostAddress("127.0.0.1")
                        .withInternalListenAddress("127.0.0.1"))
                .factories(List.of(factory()))
                .cluster(new ClusterSettings(
                        ComponentManifest.of("cluster", factory().type(), "v1", metadata, ResourceSource.of("test"))
                                .withInitTimeout(LIMIT),
                        ClusterSettings.DEFAULT_LEASE,
                        null))
                .build();
        // A member that stops waits for the others to acknowledge that, and shop is not running.
        closings.push(store.remove(chosen().member()).then(Mono.defer(member::stop)));

        member.start().then(member.serve(null)).block(LIMIT);

        assertThat(requireNonNull(member.clusterStatus()).members())
                .contains(new ClusterStatus.Member(
                        SHOP, PeerAddress.parse("127.0.0.1:" + chosen().port()), true, Set.of("Cart")));
        assertThat(issuerOf(requireNonNull(member.internalAddress()), keys)).isEqualTo("CN=Inlay cluster");
        assertThat(get(store.document("keys"))).isEqualTo(keys);
    }

    /** Fails unless the certificate of this port is signed by the authority of the document. */
    private static String issuerOf(PeerAddress address, String keys) throws IOException, GeneralSecurityException {
        Map<?, ?> document = requireNonNull(JsonCodec.standard().decode(keys.getBytes(UTF_8), Map.class));
        byte[] authority = Base64.getDecoder().decode(String.valueOf(document.get("certificate")));
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "authority",
                Pem.certificates(Pem.block("CERTIFICATE", authority)).get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        // In this version a client's handshake is complete before the server misses the client's certificate.
        SSLContext tls = SSLContext.getInstance("TLSv1.3");
        tls.init(null, trust.getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(address.host(), address.port())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getIssuerX500Principal()
                    .getName();
        }
    }

    @Test
    final void jobsAndRemindersOpenWithAllTheirFields() throws Exception {
        ClusterStore store = open(load());
        JobScheduler shop = scheduler(store, "shop");
        JobTarget app = JobTarget.APPLICATION;
        FailurePolicy drop = new FailurePolicy.Drop();

        assertThat(get(shop.list(app).collectList()))
                .containsExactly(
                        new JobSpec(new JobKey(app, "export"), null, "2026-11-02T10:05:00Z", null, null, BYTES, drop),
                        new JobSpec(
                                new JobKey(app, "farewell"),
                                null,
                                "2026-12-24T18:00:00Z",
                                null,
                                null,
                                JobData.NONE,
                                drop),
                        new JobSpec(
                                new JobKey(app, "report"),
                                "@every 1h",
                                "10m",
                                "720h",
                                24,
                                BYTES,
                                new FailurePolicy.Constant(Duration.ofMillis(90_500), 7)));
        assertThat(get(shop.list(CART).collectList()))
                .containsExactly(new JobSpec(
                        new JobKey(CART, "expire"),
                        "@every 2h",
                        "30h",
                        "96h",
                        null,
                        JSON,
                        new FailurePolicy.Constant(Duration.ofSeconds(10), null)));
        assertThat(get(scheduler(store, "billing").list(app).collectList()))
                .containsExactly(new JobSpec(new JobKey(app, "report"), null, "10m", null, null, BYTES, drop));
    }

    @Test
    final void aJobContinuesWithItsProgressWhenItsNextAttemptIsDue() throws Exception {
        JobStore jobs = open(load()).jobs("sales", "shop");
        Instant retry = DUMPED.plusMillis(90_500);
        jobs.join("next", "").block(LIMIT);

        assertThat(get(jobs.claimDue(retry.minusMillis(1), 10))).isEqualTo(new JobStore.Claimed(List.of(), retry));
        JobStore.Claimed due = get(jobs.claimDue(retry, 10));

        assertThat(due.triggers())
                .extracting(Trigger::key, Trigger::progress)
                .containsExactly(tuple(REPORT, new Progress(CREATED, DUMPED, 2, 1)));
        assertThat(due.nextDue()).isEqualTo("2026-11-03T14:00:00Z");
    }

    @Test
    final void theTriggerThatAReplicaOfTheReleaseHasClaimedIsReturnedWhenThatIsExpelled() throws Exception {
        JobStore jobs = open(load()).jobs("sales", "shop");
        Replica own = get(jobs.join("next", ""));
        List<Replica> others = get(jobs.renew()).stream()
                .filter(replica -> !replica.isSameRun(own))
                .toList();
        assertThat(others)
                .extracting(Replica::id, Replica::address)
                .containsExactly(tuple(chosen().replica(), ""), tuple("second", "127.0.0.1:50006"));
        assertThat(others.get(0).renewals()).isPositive();
        assertThat(others.get(1).renewals()).isEqualTo(1);
        assertThat(get(jobs.claimDue(DUMPED, 10)).triggers()).isEmpty();

        jobs.expel(others.get(0)).block(LIMIT);

        assertThat(get(jobs.claimDue(DUMPED, 10)).triggers())
                .extracting(Trigger::key, Trigger::progress)
                .containsExactly(tuple(EXPORT, new Progress(CREATED, Instant.parse("2026-11-02T10:05:00Z"), 0, 0)));
    }

    @Test
    final void aParkedTriggerWaitsForItsTarget() throws Exception {
        JobStore jobs = open(load()).jobs("sales", "billing");
        QueueTarget target = new QueueTarget.Application("sales", "billing");
        jobs.join("next", "").block(LIMIT);

        assertThat(get(jobs.parkedTargets())).containsExactly(target);
        assertThat(get(jobs.claimParked(target, 10)))
                .extracting(Trigger::key, Trigger::progress)
                .containsExactly(tuple(
                        "app||sales||billing||report",
                        new Progress(
                                Instant.parse("2026-11-02T09:10:00Z"), Instant.parse("2026-11-02T09:20:00Z"), 0, 0)));
    }

    @Test
    final void aFailedTriggerOpensWithAllItsFieldsAndCanBeRetried() throws Exception {
        ClusterStore store = open(load());
        FailedTriggers failed = scheduler(store, "shop").failedTriggers();

        assertThat(get(failed.list(10)))
                .isEqualTo(new FailedTriggers.Page(
                        1,
                        List.of(new FailedTrigger(
                                chosen().failedTrigger(),
                                new JobKey(CART, "bad"),
                                Instant.parse("2026-11-02T08:05:00Z"),
                                Instant.parse("2026-11-02T09:10:00Z"),
                                2,
                                "error invoke actor method: error from actor service: (500) out of paper",
                                JSON.value().length,
                                JSON))));
        assertThat(get(failed.retry(chosen().failedTrigger()))).isEqualTo(1);

        JobStore jobs = store.jobs("sales", "shop");
        assertThat(get(jobs.join("next", "").then(jobs.claimDue(DUMPED, 10))).triggers())
                .extracting(Trigger::key)
                .containsExactly("failed||sales||shop||" + chosen().failedTrigger());
    }

    private ClusterStore open(Map<String, String> metadata) {
        ClusterStore store = TestManifest.of(factory()).with(metadata).create(ClusterStore.class);
        closings.push(Mono.defer(store::close));
        store.init().block(LIMIT);
        return store;
    }

    /** It has no handlers, so it triggers nothing. */
    private JobScheduler scheduler(ClusterStore store, String appId) {
        JobScheduler scheduler = new ClusterJobScheduler(
                Mono.just(store.jobs("sales", appId)),
                new AppIdentity(appId, "sales"),
                ClusterSettings.DEFAULT_LEASE,
                LIMIT,
                StoppedClock.at(DUMPED.toString()));
        closings.push(scheduler.close());
        return scheduler;
    }

    private static <T> T get(Mono<T> call) {
        return requireNonNull(call.block(LIMIT));
    }
}
