package dev.inlay.internal.network.cluster;

import dev.inlay.internal.cluster.ClusterKeys;
import dev.inlay.internal.network.identity.FullHandshakeTrust;
import dev.inlay.internal.network.identity.Keys;
import dev.inlay.internal.network.identity.TlsContexts;
import dev.inlay.internal.support.ErrorMessages;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * What {@link ClusterKeys} contain at one moment.
 *
 * @param keys null if there are none
 * @param trust null if there is none
 */
record SuppliedTls(
        @Nullable X509ExtendedKeyManager keys, @Nullable X509TrustManager trust) {

    private static final List<String> KEY_TYPES = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");

    /** What TLS 1.3 passes to trust managers as the key exchange. */
    private static final String ANY_EXCHANGE = "UNKNOWN";

    /** Every list of public authorities is longer. It takes time to load the JDK's. */
    private static final int FEW_AUTHORITIES = 10;

    /** What tells two of them apart. */
    record Certificates(List<X509Certificate> client, List<X509Certificate> server, Set<X509Certificate> trusted) {}

    record Contexts(SslContext client, SslContext server) {}

    static SuppliedTls of(ClusterKeys source) {
        return new SuppliedTls(
                first(source.keyManagers(), X509ExtendedKeyManager.class),
                first(source.trustManagers(), X509TrustManager.class));
    }

    private static <T> @Nullable T first(Object[] managers, Class<T> type) {
        return Arrays.stream(managers)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    Certificates certificates() {
        X509ExtendedKeyManager own = keys;
        return new Certificates(
                own == null
                        ? List.of()
                        : chain(own, type -> own.chooseEngineClientAlias(new String[] {type}, null, null)),
                own == null ? List.of() : chain(own, type -> own.chooseEngineServerAlias(type, null, null)),
                trust == null ? Set.of() : Set.copyOf(List.of(trust.getAcceptedIssuers())));
    }

    private static List<X509Certificate> chain(
            X509ExtendedKeyManager keys, Function<String, @Nullable String> aliases) {
        for (String type : KEY_TYPES) {
            String alias = aliases.apply(type);
            X509Certificate[] chain = alias == null ? null : keys.getCertificateChain(alias);
            if (chain != null && chain.length > 0) {
                return List.of(chain);
            }
        }
        return List.of();
    }

    /** @throws IllegalStateException if members could not connect with these keys, or strangers could */
    Contexts contexts(String name) {
        Certificates certificates = certificates();
        if (certificates.client.isEmpty() || certificates.server.isEmpty()) {
            throw new IllegalStateException(name + " has no private key with a certificate, so this instance cannot"
                    + " prove that it is a member of the cluster (cure: add a keystore to it)");
        }
        if (trust == null || certificates.trusted.isEmpty() || hasPublicAuthorities(certificates.trusted)) {
            throw new IllegalStateException(name + " has no trust store of its own. With the JDK's public authorities,"
                    + " anybody could call this instance (cure: add a truststore with only the authority of the"
                    + " members' certificates)");
        }
        String use = "client";
        try {
            trust.checkClientTrusted(certificates.client.toArray(X509Certificate[]::new), ANY_EXCHANGE);
            use = "server";
            trust.checkServerTrusted(certificates.server.toArray(X509Certificate[]::new), ANY_EXCHANGE);
        } catch (CertificateException e) {
            throw new IllegalStateException(
                    name + " does not trust its own certificate as that of a " + use
                            + ", so members would refuse each other: " + ErrorMessages.of(ErrorMessages.rootCause(e))
                            + " (cure: use a valid certificate for serverAuth and clientAuth, whose authority is in the"
                            + " truststore)",
                    e);
        }
        X509ExtendedKeyManager own = Objects.requireNonNull(keys);
        if (!hasMatchingKeys(own)) {
            throw new IllegalStateException(name + " has a private key that does not belong to its certificate, so no"
                    + " handshake would succeed (cure: use the key with which the certificate was requested)");
        }
        FullHandshakeTrust members = new FullHandshakeTrust(trust);
        return new Contexts(
                TlsContexts.forGrpc(
                        SslContextBuilder.forClient().keyManager(own).trustManager(members)),
                TlsContexts.forGrpc(
                        SslContextBuilder.forServer(own).trustManager(members).clientAuth(ClientAuth.REQUIRE)));
    }

    private static boolean hasMatchingKeys(X509ExtendedKeyManager keys) {
        return KEY_TYPES.stream()
                .map(type -> keys.chooseEngineServerAlias(type, null, null))
                .filter(Objects::nonNull)
                .allMatch(alias ->
                        Keys.isKeyPair(keys.getCertificateChain(alias)[0].getPublicKey(), keys.getPrivateKey(alias)));
    }

    private static boolean hasPublicAuthorities(Set<X509Certificate> trusted) {
        if (trusted.size() <= FEW_AUTHORITIES) {
            return false;
        }
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            X509TrustManager standard = first(factory.getTrustManagers(), X509TrustManager.class);
            // More than a few, because the JDK's list may contain the company's own authorities.
            return standard != null
                    && Arrays.stream(standard.getAcceptedIssuers())
                                    .filter(trusted::contains)
                                    .count()
                            > FEW_AUTHORITIES;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's trust store cannot be read: " + e.getMessage(), e);
        }
    }
}
