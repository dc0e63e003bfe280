package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.sentry.RootRotation.Phase;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The trust bundles of releases, in the middle of a root rotation, when they have all parts. */
@SuppressWarnings("NullAway.Init")
class StoredBundleFormatTests {

    private static final Instant ROTATION_START = Instant.parse("2026-11-02T08:00:00Z");
    private static final String NEWER = "{\"version\":99,\"phase\":\"another\"}";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @TempDir
    Path folder;

    private BundleStore store;

    /** That of 9b05492e is from a sentry that crashed with only the journal written. */
    @ParameterizedTest
    @ValueSource(strings = {"002a84f9", "9b05492e"})
    void aRotationThatAReleaseHasBegunIsContinued(String release) throws Exception {
        CertificateAuthority authority = load(release);
        X509Certificate issuer = certificates("issuer.crt").get(0);
        X509Certificate root = certificates("ca.crt").get(0);
        JWKSet tokenKeys = JWKSet.load(folder.resolve("jwks.json").toFile());

        authority.open();

        assertThat(store.read().parts()).containsOnlyKeys(Part.values());
        assertThat(authority.certificates()).hasSize(2).contains(root);
        assertThat(authority.credentials().issuer()).isEqualTo(issuer);
        SignedJWT token = SignedJWT.parse(Objects.requireNonNull(authority.jwt())
                .sign(new JWTClaimsSet.Builder().subject("shop").build()));
        assertThat(token.verify(
                        new RSASSAVerifier(tokenKeys.getKeyByKeyId("tokens-1").toRSAKey())))
                .isTrue();

        X509Certificate nextIssuer = certificates("next-issuer.crt").get(0);
        clock.advanceTimeTo(ROTATION_START.plus(Duration.ofDays(1)).minusSeconds(1));
        authority.rotate();
        assertThat(RootRotation.phase(store.read())).isEqualTo(Phase.DISTRIBUTE);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        authority.rotate();
        assertThat(RootRotation.phase(store.read())).isEqualTo(Phase.SIGN);
        assertThat(authority.credentials().issuer()).isEqualTo(nextIssuer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rotation.json", ".unfinished.json"})
    void sentryDoesNotStartWithANewerFile(String name) throws Exception {
        CertificateAuthority authority = load("002a84f9");
        Files.writeString(folder.resolve(name), NEWER);
        Map<String, String> before = files();

        assertThatThrownBy(authority::open).hasMessageContainingAll(name, "format version 99", "up to 1", "cure:");

        assertThat(files()).containsAllEntriesOf(before);
    }

    @Test
    void aRunningSentryLeavesANewerRotationToTheOneThatWroteIt() throws Exception {
        CertificateAuthority authority = load("002a84f9");
        authority.open();
        Files.writeString(folder.resolve("rotation.json"), NEWER);
        Map<String, String> before = files();

        clock.advanceTimeBy(Duration.ofDays(2));
        authority.reload();
        authority.rotate();

        assertThat(files()).containsAllEntriesOf(before);
    }

    private CertificateAuthority load(String release) throws Exception {
        try (Stream<Path> files = Files.list(Path.of("../tests/formats/fixtures", release, "trust-bundle"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        clock.advanceTimeTo(ROTATION_START);
        CommandLine line = CommandLine.read(Set.of(Role.SENTRY), List.of("--mode=standalone", "--jwt-enabled"));
        store = new FileBundleStore(folder, SentryOptions.of(line, name -> null).fileNames());
        return new CertificateAuthority(
                store,
                new RootRotation(
                        "shop.example",
                        new SpiffeId("shop.example", "inlay-system", "dapr-sentry"),
                        RootRotation.Times.of(Duration.ofDays(365), Duration.ofHours(24), Duration.ofMinutes(15))),
                new JwtKeys(JWSAlgorithm.RS256, "tokens-1"),
                new ProgramMetrics(),
                TimeSource.of(clock));
    }

    private List<X509Certificate> certificates(String name) throws IOException {
        return Pem.certificates(Files.readString(folder.resolve(name)));
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                texts.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
        return texts;
    }
}
