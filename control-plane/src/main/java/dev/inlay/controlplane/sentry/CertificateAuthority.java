package dev.inlay.controlplane.sentry;

import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.RootRotation.Phase;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * Holds the current credentials: loads or creates them at the start, reloads them after a change of the store, and
 * rotates the root. Callers must get the credentials for each certificate, so that a change takes effect without a
 * restart. Thread-safe; opening, reloading and rotating block.
 */
final class CertificateAuthority implements TrustAnchors {

    private static final Logger LOG = LoggerFactory.getLogger(SentryLogScopes.CA);
    private static final Logger SENTRY = LoggerFactory.getLogger(SentryLogScopes.SENTRY);
    private static final int MAX_ATTEMPTS = 5;

    private final BundleStore store;
    private final RootRotation rotation;
    private final @Nullable JwtKeys jwtKeys;
    private final TimeSource time;
    private final Sinks.Many<String> changes = Sinks.many().multicast().directBestEffort();
    private final ProgramMetrics.Count changed;
    private final ProgramMetrics.Level expiry;
    private final ProgramMetrics.Level phase;
    private final ProgramMetrics.Count steps;
    private volatile @Nullable Loaded loadedCredentials;
    private String rejectedReason = "";

    private record Loaded(
            StoredBundle bundle,
            IssuerCredentials credentials,
            @Nullable JwtSigner jwt) {}

    /** @param jwtKeys creates and reads the keys that sign tokens; null if sentry issues no tokens */
    CertificateAuthority(
            BundleStore store,
            RootRotation rotation,
            @Nullable JwtKeys jwtKeys,
            ProgramMetrics metrics,
            TimeSource time) {
        this.store = store;
        this.rotation = rotation;
        this.jwtKeys = jwtKeys;
        this.time = time;
        this.changed =
                metrics.counter("dapr_sentry_issuercert_changed_total", "Changes of the issuer certificate or key.");
        this.expiry = metrics.gauge(
                "dapr_sentry_issuercert_expiry_timestamp",
                "When the issuer certificate expires, in seconds since 1970.");
        this.phase = metrics.gauge(
                "inlay_sentry_root_rotation_phase", "1 for the current phase of the root rotation.", "phase");
        this.steps =
                metrics.counter("inlay_sentry_root_rotation_steps_total", "Completed steps of root rotations.", "step");
    }

    /**
     * Loads the credentials. Only this method creates new ones, and only if none are stored.
     *
     * @throws RoleStartException if the stored credentials are invalid
     */
    synchronized void open() {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            StoredBundle found = store.read();
            checkVersion(found);
            StoredBundle completed = complete(found);
            Loaded next = load(completed);
            if (completed.equals(found) || store.write(completed)) {
                use(next);
                store.publish(completed);
                return;
            }
        }
        throw new RoleStartException(
                SentryLogScopes.CA,
                store.location() + " is changed by another process at each attempt (expected: only sentry changes it)");
    }

    private void checkVersion(StoredBundle found) {
        try {
            RootRotation.checkVersion(found, store.nameOf(Part.ROTATION) + " in " + store.location());
        } catch (NewerFormatException e) {
            throw new RoleStartException(SentryLogScopes.CA, String.valueOf(e.getMessage()), e);
        }
    }

    private StoredBundle complete(StoredBundle found) {
        StoredBundle complete = found;
        if (found.isComplete()) {
            LOG.info("Using the stored root and issuer certificates");
        } else if (!found.hasNoCredentials()) {
            throw incomplete(found);
        } else {
            LOG.info("No root certificate is stored: creating a new one");
            complete = rotation.generate(found, time.now());
            LOG.info("Created a new root certificate");
        }
        return jwtKeys == null ? complete : jwtKeys.addMissingKeys(complete);
    }

    private RoleStartException incomplete(StoredBundle found) {
        String missing = found.missingParts().stream().map(store::nameOf).collect(Collectors.joining(" and "));
        return new RoleStartException(
                SentryLogScopes.SENTRY,
                "the credentials in " + store.location() + " are incomplete: " + missing
                        + " is missing (expected: the matching part from a backup; if all parts are missing, new"
                        + " credentials are created, which running applications do not trust)");
    }

    private Loaded load(StoredBundle bundle) {
        try {
            IssuerCredentials credentials = IssuerCredentials.parse(
                    bundle.part(Part.ANCHORS).orElse(""),
                    bundle.part(Part.ISSUER).orElse(""),
                    bundle.part(Part.ISSUER_KEY).orElse(""),
                    time.now());
            return new Loaded(bundle, credentials, jwtKeys == null ? null : jwtKeys.signer(bundle));
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(
                    SentryLogScopes.SENTRY,
                    "error creating CA: failed to verify CA bundle: " + e.getMessage() + " (expected in "
                            + store.location()
                            + ": self-signed roots, an issuer certificate signed by one of them, and its key)",
                    e);
        }
    }

    private void use(Loaded next) {
        Loaded before = loadedCredentials;
        loadedCredentials = next;
        expiry.set(next.credentials.issuer().getNotAfter().toInstant().getEpochSecond());
        Phase current = RootRotation.phase(next.bundle);
        for (Phase each : Phase.values()) {
            phase.set(each == current ? 1 : 0, each.name().toLowerCase(Locale.ROOT));
        }
        if (before == null) {
            changed.increment();
        } else if (!before.bundle.equals(next.bundle)) {
            changed.increment();
            if (!before.credentials.anchors().equals(next.credentials.anchors())) {
                changes.tryEmitNext(pem());
            }
        }
    }

    /**
     * Takes over changes of the store, and publishes the trust anchors again if necessary. Invalid credentials are
     * ignored with one warning. If the store has been emptied, the current credentials are written back, because all
     * valid certificates depend on them.
     *
     * @throws RoleStartException if the store cannot be read
     */
    synchronized void reload() {
        StoredBundle found = store.read();
        StoredBundle currentBundle = current().bundle;
        if (found.hasNoCredentials()) {
            restore(currentBundle);
            return;
        }
        if (!found.equals(currentBundle)) {
            try {
                checkVersion(found);
                if (!found.isComplete()) {
                    throw incomplete(found);
                }
                Loaded next = load(found);
                SENTRY.warn("The stored issuer credentials have changed and are now used");
                use(next);
            } catch (RoleStartException e) {
                reject(String.valueOf(e.getMessage()));
                return;
            }
        }
        rejectedReason = "";
        store.publish(found);
    }

    private void reject(String reason) {
        if (!reason.equals(rejectedReason)) {
            rejectedReason = reason;
            SENTRY.warn(
                    "The stored issuer credentials have changed but are invalid; the previous ones are still used: {}",
                    reason);
        }
    }

    private void restore(StoredBundle currentBundle) {
        if (store.write(currentBundle)) {
            String message =
                    "The credentials in " + store.location() + " were missing; the current ones have been written"
                            + " back (to get new ones, empty it while no sentry runs)";
            SENTRY.warn(message);
            store.recordEvent("CredentialsRestored", message);
            store.publish(currentBundle);
        }
        rejectedReason = "";
    }

    /** Takes the next step of the root rotation if it is due. Only one replica may call this. */
    synchronized void rotate() {
        if (!rejectedReason.isEmpty()) {
            // Someone is changing the credentials. A step would overwrite that change.
            return;
        }
        Loaded loaded = current();
        Optional<RootRotation.Step> due = rotation.due(loaded.bundle, loaded.credentials, time.now());
        if (due.isEmpty()) {
            return;
        }
        RootRotation.Step step = due.get();
        Loaded next = load(step.next());
        if (!store.write(step.next())) {
            reload();
            return;
        }
        use(next);
        store.publish(step.next());
        steps.increment(step.reason());
        LOG.info("{}: {}", step.reason(), step.message());
        store.recordEvent(step.reason(), step.message());
    }

    private Loaded current() {
        Loaded loaded = loadedCredentials;
        if (loaded == null) {
            throw new IllegalStateException("no credentials are loaded (expected: a call of open() before)");
        }
        return loaded;
    }

    IssuerCredentials credentials() {
        return current().credentials;
    }

    /** Signs tokens; null if sentry issues none. */
    @Nullable JwtSigner jwt() {
        return current().jwt;
    }

    /** The public keys for tokens as a JWKS. */
    String jwks() {
        return current().bundle.part(Part.JWKS).orElse("{\"keys\":[]}");
    }

    @Override
    public List<X509Certificate> certificates() {
        return credentials().anchors();
    }

    @Override
    public String pem() {
        return Pem.of(certificates());
    }

    @Override
    public Flux<String> changes() {
        return changes.asFlux();
    }
}
