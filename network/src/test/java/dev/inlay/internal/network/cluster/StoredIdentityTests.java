package dev.inlay.internal.network.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inlay.internal.cluster.Authority;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.CertificateChainValidator;
import dev.inlay.internal.network.identity.PeerIdentity;
import dev.inlay.time.TimeSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class StoredIdentityTests {

    private static final SpiffeId SHOP = new SpiffeId("public", "default", "shop");
    private static final Duration A_CHECK = StoredIdentity.CHECK_INTERVAL;

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(scheduler);

    private String stored = "";
    private String sent = "";
    private boolean isSilent;
    private boolean quotesWrites;
    private int reads;

    /** Has only the two methods for documents. */
    private final ClusterStore store = (ClusterStore) Proxy.newProxyInstance(
            ClusterStore.class.getClassLoader(),
            new Class<?>[] {ClusterStore.class},
            (proxy, method, arguments) -> isSilent
                    ? Mono.never()
                    : method.getName().equals("document")
                            ? read()
                            : replace((String) arguments[1], (String) arguments[2]));

    private Mono<String> read() {
        reads++;
        return stored.isEmpty() ? Mono.empty() : Mono.just(stored);
    }

    private Mono<String> replace(String expected, String next) {
        sent = next;
        if (quotesWrites) {
            String cut = next.substring(0, next.length() - 40);
            return Mono.error(new IllegalStateException("permission denied: " + cut + "...", new Exception(next)));
        }
        stored = stored.equals(expected) ? next : stored;
        return Mono.just(stored);
    }

    @BeforeEach
    void setTheClock() {
        scheduler.advanceTimeTo(Instant.parse("2049-12-31T12:00:00Z"));
    }

    private StoredIdentity member() {
        StoredIdentity identity = new StoredIdentity(SHOP, time, Schedulers.immediate());
        CompletableFuture<Void> started = identity.start(store).toFuture();
        scheduler.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(started).isDone();
        started.join();
        return identity;
    }

    private static void assertTrusts(StoredIdentity one, StoredIdentity other, Instant at) throws CertificateException {
        CertificateChainValidator.validate(
                other.current().chain(), one.anchors().certificates(), at);
    }

    private static String stackTrace(Throwable error) {
        StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static String startOfKey(String document) {
        return document.split("\"key\":\"", -1)[1].substring(0, 24);
    }

    @Test
    void membersTrustEachOtherAlthoughTheirClocksDifferByHours() throws CertificateException {
        StoredIdentity first = member();
        StoredIdentity second = member();

        assertThat(PeerIdentity.of(second.current().certificate())).isEqualTo(SHOP);
        assertTrusts(first, second, time.now().minus(Duration.ofHours(22)));
        assertTrusts(first, second, time.now().plus(Duration.ofHours(22)));
        assertThatThrownBy(() -> assertTrusts(first, second, time.now().plus(Duration.ofHours(25))))
                .hasMessageContaining("has expired");
    }

    @Test
    void certificatesAreRenewedWhileTheDatabaseIsDown() throws CertificateException {
        StoredIdentity member = member();

        isSilent = true;
        scheduler.advanceTimeBy(Duration.ofHours(26));

        assertTrusts(member, member, time.now().plus(Duration.ofHours(22)));
    }

    @Test
    void theAuthorityDoesNotExpire() throws CertificateException {
        member().close();
        scheduler.advanceTimeBy(Duration.ofDays(365L * 100));

        StoredIdentity later = member();

        later.anchors().certificates().get(0).checkValidity(Date.from(time.now()));
        assertTrusts(later, later, time.now());
    }

    @Test
    void keysThatWereReplacedDoNotComeBackWithABackup() throws CertificateException {
        StoredIdentity first = member();
        StoredIdentity second = member();
        String leaked = stored;
        stored = "";
        scheduler.advanceTimeBy(A_CHECK);

        stored = leaked;
        scheduler.advanceTimeBy(A_CHECK);

        assertThat(stored).isNotEqualTo(leaked);
        assertThat(first.anchors().certificates())
                .containsExactly(AuthorityDocument.read(stored).certificate());
        assertTrusts(first, second, time.now());
    }

    @Test
    void handshakesLookForNewKeysAtOnceButAtMostFourTimesASecond() {
        StoredIdentity member = member();
        reads = 0;

        for (int i = 0; i < 1000; i++) {
            member.current();
            scheduler.advanceTimeBy(Duration.ofMillis(1));
        }

        assertThat(reads).isBetween(4, 5);
    }

    @Test
    void aNewerDocumentStopsTheStartAndIsLeftAlone() throws CertificateException {
        StoredIdentity running = member();
        stored = "{\"version\":99}";

        assertThatThrownBy(this::member).hasMessageContaining("format version 99");

        scheduler.advanceTimeBy(A_CHECK);
        assertThat(stored).isEqualTo("{\"version\":99}");
        assertTrusts(running, running, time.now());
    }

    @Test
    void theErrorForADamagedDocumentDoesNotQuoteIt() {
        member().close();
        String key = startOfKey(stored);
        stored = stored.replace("\"key\":\"", "\"key\":");

        assertThat(stackTrace(catchThrowable(this::member)))
                .contains("is damaged (cure: delete it")
                .doesNotContain(key);
    }

    @Test
    void anErrorOfTheDatabaseDoesNotQuoteTheKey() {
        quotesWrites = true;

        String trace = stackTrace(catchThrowable(this::member));

        assertThat(trace).contains("permission denied").doesNotContain(startOfKey(sent));
    }

    @Test
    void theKeyInABackupIsOfNoUseADayLater() throws CertificateException {
        StoredIdentity first = member();
        String backup = stored;
        scheduler.advanceTimeBy(StoredIdentity.ROTATION.minusHours(2));
        StoredIdentity second = member();
        assertThat(stored).isEqualTo(backup);

        scheduler.advanceTimeBy(Duration.ofHours(2).plus(A_CHECK.multipliedBy(2)));

        assertTrusts(first, second, time.now());
        assertTrusts(second, first, time.now());
        Svid forged = AuthorityDocument.read(backup).issue(SHOP, time.now());
        assertThatThrownBy(() -> CertificateChainValidator.validate(
                        forged.chain(), first.anchors().certificates(), time.now()))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void keysWithoutATimeAreReplacedAfterAnHour() {
        String former =
                AuthorityDocument.write(Authority.create(), time.now()).replaceFirst("\"created\":\"[^\"]+\",", "");
        stored = former;

        member();
        assertThat(stored).isEqualTo(former);

        scheduler.advanceTimeBy(Duration.ofHours(1).plus(A_CHECK));
        assertThat(AuthorityDocument.created(stored)).isAfter(time.now().minusSeconds(60));
    }
}
