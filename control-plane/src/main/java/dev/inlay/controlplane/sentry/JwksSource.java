package dev.inlay.controlplane.sentry;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Provides the keys that verify tokens: from a URL, from a file, or from the option itself. Blocks. */
interface JwksSource {

    /**
     * Returns the keys.
     *
     * @param keyId the id of the required key; null for any key
     */
    JWKSet keys(@Nullable String keyId) throws IOException, ParseException;

    /**
     * Creates the source that the options define.
     *
     * @throws RoleStartException if they are invalid
     */
    static JwksSource of(Map<String, String> options, TimeSource time) {
        String source = options.getOrDefault("source", "");
        if (source.isEmpty()) {
            throw unusable("the option source is missing (expected: a URL, a file or the keys themselves)", null);
        }
        try {
            if (source.startsWith("https://") || source.startsWith("http://")) {
                Duration timeout = duration(options, "requestTimeout", Duration.ofMinutes(1));
                Duration refresh = duration(options, "minRefreshInterval", Duration.ofMinutes(10));
                SSLSocketFactory socketFactory = socketFactory(options.getOrDefault("caCertificate", ""));
                DefaultResourceRetriever http = new DefaultResourceRetriever(
                        (int) timeout.toMillis(), (int) timeout.toMillis(), 0, true, socketFactory);
                return new AtUrl(URI.create(source), http, refresh, time);
            }
            if (source.stripLeading().startsWith("{")) {
                JWKSet fixed = JWKSet.parse(source);
                return keyId -> fixed;
            }
            Path file = Path.of(source);
            if (Files.isRegularFile(file)) {
                return keyId -> JWKSet.parse(TextFiles.read(file));
            }
            JWKSet fixed = JWKSet.parse(new String(Base64.getDecoder().decode(source), StandardCharsets.UTF_8));
            return keyId -> fixed;
        } catch (ParseException | IllegalArgumentException | IOException | GeneralSecurityException e) {
            throw unusable(String.valueOf(e.getMessage()), e);
        }
    }

    private static Duration duration(Map<String, String> options, String name, Duration defaultValue) {
        String text = options.getOrDefault(name, "");
        return text.isEmpty() ? defaultValue : Durations.parse(text);
    }

    private static @Nullable SSLSocketFactory socketFactory(String authority)
            throws IOException, GeneralSecurityException {
        if (authority.isEmpty()) {
            return null;
        }
        String pem = authority.contains("-----BEGIN")
                ? authority
                : Files.exists(Path.of(authority))
                        ? TextFiles.read(Path.of(authority))
                        : new String(Base64.getDecoder().decode(authority), StandardCharsets.UTF_8);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        List<X509Certificate> roots = Pem.certificates(pem);
        for (int i = 0; i < roots.size(); i++) {
            store.setCertificateEntry("root-" + i, roots.get(i));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private static RoleStartException unusable(String reason, @Nullable Throwable cause) {
        String message = "failed to create validator jwks: " + reason;
        return cause == null
                ? new RoleStartException(SentryLogScopes.SENTRY, message)
                : new RoleStartException(SentryLogScopes.SENTRY, message, cause);
    }

    /** Whether a key can have this id. A key without an id matches any. */
    static boolean matches(JWK key, @Nullable String keyId) {
        return keyId == null || key.getKeyID() == null || keyId.equals(key.getKeyID());
    }

    /**
     * Loads keys from a URL and caches them for the refresh interval. A token with an unknown key id triggers an
     * earlier load, but at most one every ten seconds, because anyone can send such tokens. Requests with known keys do
     * not wait for a load.
     */
    final class AtUrl implements JwksSource {

        private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
        private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(1);

        private final URI url;
        private final DefaultResourceRetriever http;
        private final Duration refresh;
        private final TimeSource time;
        private final ReentrantLock lock = new ReentrantLock();
        private volatile @Nullable Fetched last;

        /** @param failure the failure of the last load; the keys are then the previous ones */
        private record Fetched(
                JWKSet keys, long at, @Nullable IOException failure) {}

        AtUrl(URI url, DefaultResourceRetriever http, Duration refresh, TimeSource time) {
            this.url = url;
            this.http = http;
            this.refresh = refresh;
            this.time = time;
        }

        @Override
        public JWKSet keys(@Nullable String keyId) throws IOException, ParseException {
            Fetched cached = last;
            if (isFresh(cached, keyId)) {
                return keysOf(cached);
            }
            boolean hasKey = cached != null && has(cached, keyId);
            if (!(hasKey ? lock.tryLock() : waitForLock())) {
                return keysOf(cached);
            }
            try {
                Fetched latest = last;
                if (!isFresh(latest, keyId)) {
                    latest = fetch(latest);
                    last = latest;
                }
                return keysOf(latest);
            } finally {
                lock.unlock();
            }
        }

        private boolean waitForLock() {
            try {
                return lock.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private boolean isFresh(@Nullable Fetched cached, @Nullable String keyId) {
            if (cached == null) {
                return false;
            }
            Duration age = time.since(cached.at);
            return age.compareTo(MIN_INTERVAL) < 0 || has(cached, keyId) && age.compareTo(refresh) < 0;
        }

        private static boolean has(Fetched cached, @Nullable String keyId) {
            return cached.keys.getKeys().stream().anyMatch(key -> matches(key, keyId));
        }

        private static JWKSet keysOf(@Nullable Fetched cached) throws IOException {
            if (cached == null) {
                throw new IOException("it is still being loaded");
            }
            if (cached.failure != null && cached.keys.isEmpty()) {
                throw cached.failure;
            }
            return cached.keys;
        }

        private Fetched fetch(@Nullable Fetched before) throws ParseException {
            try {
                return new Fetched(
                        JWKSet.parse(http.retrieveResource(url.toURL()).getContent()), time.nanoTime(), null);
            } catch (IOException e) {
                return new Fetched(before == null ? new JWKSet() : before.keys, time.nanoTime(), e);
            }
        }
    }
}
