package dev.inlay.controlplane.sentry;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.CertificateChainValidator;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Replaces the root certificate in phases, long before it expires. The methods take the stored bundle and the time, and
 * return the next bundle. docs/decisions/0009-root-rotation.md explains the phases and why no handshake fails. Pure and
 * thread-safe.
 */
final class RootRotation {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LEAD_DIVISOR = 3;

    /** Of the stored state. Version 1 does not name it. */
    private static final int VERSION = 1;

    private final String trustDomain;
    private final SpiffeId sentry;
    private final Times times;

    /** The phase of a rotation. */
    enum Phase {
        /** No rotation is running. */
        IDLE,
        /** The new root is a trust anchor; the old issuer still signs. */
        DISTRIBUTE,
        /** The new issuer signs; both roots are trust anchors. */
        SIGN
    }

    /**
     * The durations of a rotation.
     *
     * @param validity the validity of a new root and issuer
     * @param lead how long before the expiry of the root a rotation starts
     * @param distribution how long the new root is distributed before its issuer signs
     * @param retirement how long the old root stays a trust anchor after that: the maximum remaining validity of its
     *     certificates
     * @param clockSkew the maximum difference between clocks
     */
    record Times(Duration validity, Duration lead, Duration distribution, Duration retirement, Duration clockSkew) {

        /** Derives the durations from the validity of roots and of workload certificates. */
        static Times of(Duration validity, Duration workloadTtl, Duration clockSkew) {
            return new Times(
                    validity, validity.dividedBy(LEAD_DIVISOR), workloadTtl, workloadTtl.plus(clockSkew), clockSkew);
        }
    }

    /**
     * A step of the rotation.
     *
     * @param reason the machine-readable reason for events
     * @param message the description for users
     * @param next the bundle to store
     */
    record Step(String reason, String message, StoredBundle next) {}

    private record State(Phase phase, Instant since) {}

    RootRotation(String trustDomain, SpiffeId sentry, Times times) {
        this.trustDomain = trustDomain;
        this.sentry = sentry;
        this.times = times;
    }

    /** Creates new credentials. */
    StoredBundle generate(StoredBundle before, Instant now) {
        Generated created = createCredentials(now);
        return before.without(Part.NEXT_ISSUER, Part.NEXT_ISSUER_KEY, Part.ROTATION)
                .with(Part.ANCHORS, Pem.of(List.of(created.root)))
                .with(Part.ISSUER, Pem.of(List.of(created.issuer)))
                .with(Part.ISSUER_KEY, Pem.of(created.key));
    }

    private record Generated(X509Certificate root, X509Certificate issuer, PrivateKey key) {}

    /** Creates a root and an issuer. The key of the root only signs the issuer and is not stored. */
    private Generated createCredentials(Instant now) {
        Certificates.Validity validity =
                new Certificates.Validity(now.minus(times.clockSkew()), now.plus(times.validity()));
        KeyPair rootKeys = KeyAlgorithm.ED25519.generate();
        KeyPair issuerKeys = KeyAlgorithm.ED25519.generate();
        X509Certificate root = Certificates.root(trustDomain, rootKeys.getPublic(), rootKeys.getPrivate(), validity);
        X509Certificate issuer =
                Certificates.issuer(sentry, issuerKeys.getPublic(), root, rootKeys.getPrivate(), validity);
        return new Generated(root, issuer, issuerKeys.getPrivate());
    }

    /**
     * Refuses the state of a later release. It would count as no rotation, and the next one would replace it.
     *
     * @param name of the file or key with the state
     * @throws NewerFormatException if it is newer
     */
    static void checkVersion(StoredBundle bundle, String name) {
        try {
            NewerFormatException.checkDocument(
                    name, JSON.readValue(bundle.part(Part.ROTATION).orElse("{}"), Object.class), VERSION);
        } catch (JacksonException unreadable) {
            // A damaged state counts as no rotation.
        }
    }

    /** The current phase. */
    static Phase phase(StoredBundle bundle) {
        return state(bundle).phase;
    }

    /** The next step; empty if none is due. */
    Optional<Step> due(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        State state = state(bundle);
        if (state.phase == Phase.DISTRIBUTE && !nextIsTrusted(bundle, credentials, now)) {
            return Optional.of(new Step(
                    "RootRotationAbandoned",
                    "The credentials were replaced manually; the root rotation is cancelled",
                    bundle.without(Part.NEXT_ISSUER, Part.NEXT_ISSUER_KEY, Part.ROTATION)));
        }
        return switch (state.phase) {
            case IDLE ->
                isDue(credentials, now)
                        ? Optional.of(distribute(bundle, credentials, now))
                        : removeExpired(bundle, credentials, now);
            case DISTRIBUTE ->
                !now.isBefore(signAt(state, credentials))
                        ? Optional.of(sign(bundle, credentials, now))
                        : Optional.empty();
            case SIGN ->
                !now.isBefore(state.since.plus(times.retirement()))
                        ? Optional.of(retire(bundle, credentials, now))
                        : Optional.empty();
        };
    }

    private boolean isDue(IssuerCredentials credentials, Instant now) {
        return isCreatedBySentry(credentials)
                && !now.isBefore(expiry(credentials).minus(times.lead()));
    }

    /** Only credentials that sentry has created are rotated. */
    private boolean isCreatedBySentry(IssuerCredentials credentials) {
        return credentials.issuer().getSubjectX500Principal().getName().endsWith("O=" + sentry)
                && credentials.anchors().stream()
                        .allMatch(
                                root -> root.getSubjectX500Principal().getName().equals("O=" + trustDomain));
    }

    /** The expiry of the credentials: that of the issuer or of its root. */
    private static Instant expiry(IssuerCredentials credentials) {
        Instant issuer = credentials.issuer().getNotAfter().toInstant();
        return rootOf(credentials)
                .map(root -> root.getNotAfter().toInstant())
                .filter(root -> root.isBefore(issuer))
                .orElse(issuer);
    }

    private static Optional<X509Certificate> rootOf(IssuerCredentials credentials) {
        return credentials.anchors().stream()
                .filter(root -> isSignedBy(root, credentials.issuer()))
                .findFirst();
    }

    private static boolean isSignedBy(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (java.security.GeneralSecurityException e) {
            return false;
        }
    }

    private Instant signAt(State state, IssuerCredentials credentials) {
        Instant distributed = state.since.plus(times.distribution());
        Instant latest = expiry(credentials).minus(times.distribution().dividedBy(2));
        return distributed.isBefore(latest) ? distributed : latest;
    }

    private static boolean nextIsTrusted(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        try {
            CertificateChainValidator.validate(
                    Pem.certificates(bundle.part(Part.NEXT_ISSUER).orElse("")), credentials.anchors(), now);
            return bundle.part(Part.NEXT_ISSUER_KEY).isPresent();
        } catch (CertificateException | IllegalArgumentException e) {
            return false;
        }
    }

    private Step distribute(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        Generated created = createCredentials(now);
        List<X509Certificate> anchors = new ArrayList<>(credentials.anchors());
        anchors.add(created.root);
        return new Step(
                "RootRotationDistributing",
                "The root expires at " + expiry(credentials) + "; a new one is distributed and signs from "
                        + now.plus(times.distribution()) + " on",
                bundle.with(Part.ANCHORS, Pem.of(anchors))
                        .with(Part.NEXT_ISSUER, Pem.of(List.of(created.issuer)))
                        .with(Part.NEXT_ISSUER_KEY, Pem.of(created.key))
                        .with(Part.ROTATION, state(Phase.DISTRIBUTE, now)));
    }

    private Step sign(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        X509Certificate issuer =
                Pem.certificates(bundle.part(Part.NEXT_ISSUER).orElseThrow()).get(0);
        List<X509Certificate> chain = new ArrayList<>();
        chain.add(issuer);
        chain.add(
                Certificates.crossSign(issuer, credentials.issuer(), credentials.key(), now.minus(times.clockSkew())));
        credentials.chain().stream().filter(old -> isValid(old, now)).forEach(chain::add);
        return new Step(
                "RootRotationSigning",
                "The new root signs; the old one stays a trust anchor until " + now.plus(times.retirement()),
                bundle.with(Part.ISSUER, Pem.of(chain))
                        .with(Part.ISSUER_KEY, bundle.part(Part.NEXT_ISSUER_KEY).orElseThrow())
                        .without(Part.NEXT_ISSUER, Part.NEXT_ISSUER_KEY)
                        .with(Part.ROTATION, state(Phase.SIGN, now)));
    }

    private static Step retire(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        List<X509Certificate> anchors = credentials.anchors().stream()
                .filter(root -> isSignedBy(root, credentials.issuer()))
                .toList();
        return new Step(
                "RootRotationRetired",
                "The old root is no longer a trust anchor; programs that only trust the old root accept new certificates until "
                        + credentials.chain().stream()
                                .skip(1)
                                .map(old -> old.getNotAfter().toInstant())
                                .min(Instant::compareTo)
                                .orElse(now),
                bundle.with(Part.ANCHORS, Pem.of(anchors)).without(Part.ROTATION));
    }

    /** Removes expired certificates of former roots from the chain. */
    private static Optional<Step> removeExpired(StoredBundle bundle, IssuerCredentials credentials, Instant now) {
        List<X509Certificate> valid = new ArrayList<>(List.of(credentials.issuer()));
        credentials.chain().stream().skip(1).filter(old -> isValid(old, now)).forEach(valid::add);
        if (valid.size() == credentials.chain().size()) {
            return Optional.empty();
        }
        return Optional.of(new Step(
                "RootRotationForgotten",
                "The old root has expired; its certificates are removed from the chain",
                bundle.with(Part.ISSUER, Pem.of(valid))));
    }

    private static boolean isValid(X509Certificate certificate, Instant now) {
        return certificate.getNotAfter().toInstant().isAfter(now);
    }

    private static String state(Phase phase, Instant since) {
        return JSON.createObjectNode()
                .put("phase", phase.name().toLowerCase(Locale.ROOT))
                .put("since", since.toString())
                .toString();
    }

    private static State state(StoredBundle bundle) {
        try {
            JsonNode json = JSON.readTree(bundle.part(Part.ROTATION).orElse("{}"));
            String phase = json.path("phase").asText("idle");
            return new State(
                    Phase.valueOf(phase.toUpperCase(Locale.ROOT)),
                    Instant.parse(json.path("since").asText(Instant.EPOCH.toString())));
        } catch (JacksonException | IllegalArgumentException | DateTimeException unreadable) {
            return new State(Phase.IDLE, Instant.EPOCH);
        }
    }
}
