package dev.inlay.component.kafka.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.Pem;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * TLS with the certificates of the metadata. Kafka's own has no {@code skipVerify}, and does not read the older formats of keys.
 *
 * <p>Public, because the client creates it.
 */
public final class KafkaTls implements SslEngineFactory {

    private static final String SETTINGS = "inlay.tls";

    private @Nullable Settings settings;

    private record Settings(SSLContext context, boolean verifiesServer) {}

    /**
     * The properties that let a client use it.
     *
     * @throws InvalidComponentException if a certificate or key cannot be read
     */
    static Map<String, Object> properties(ComponentMetadata metadata) {
        boolean verifiesServer = !metadata.flag("skipVerify");
        SslContextBuilder builder = SslContextBuilder.forClient();
        if (!verifiesServer) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (metadata.find("caCert") != null) {
            builder.trustManager(certificates(metadata, "caCert"));
        }
        if (metadata.find("clientCert") != null) {
            try {
                builder.keyManager(Pem.privateKey(metadata.get("clientKey")), certificates(metadata, "clientCert"));
            } catch (IllegalArgumentException e) {
                throw invalid("clientKey", e);
            }
        }
        try {
            return Map.of(
                    SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG,
                    KafkaTls.class,
                    SETTINGS,
                    new Settings(context(builder), verifiesServer));
        } catch (SSLException e) {
            throw new InvalidComponentException("the certificates cannot be used: " + e.getMessage());
        }
    }

    /** For servers of a provider whose authority is this one, or one that the JVM trusts. */
    static SSLContext trustingAlso(String authority) {
        try {
            TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trusted.init((KeyStore) null);
            List<X509Certificate> all = new ArrayList<>(Pem.certificates(authority));
            for (TrustManager manager : trusted.getTrustManagers()) {
                if (manager instanceof X509TrustManager known) {
                    all.addAll(List.of(known.getAcceptedIssuers()));
                }
            }
            return context(SslContextBuilder.forClient().trustManager(all.toArray(X509Certificate[]::new)));
        } catch (GeneralSecurityException | SSLException e) {
            throw new KafkaException("the trusted certificates cannot be read", e);
        }
    }

    private static SSLContext context(SslContextBuilder builder) throws SSLException {
        return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
    }

    private static X509Certificate[] certificates(ComponentMetadata metadata, String field) {
        List<X509Certificate> certificates;
        try {
            certificates = Pem.certificates(metadata.get(field));
        } catch (IllegalArgumentException e) {
            throw invalid(field, e);
        }
        if (certificates.isEmpty()) {
            throw invalid(field, new IllegalArgumentException("it contains no certificate"));
        }
        return certificates.toArray(X509Certificate[]::new);
    }

    private static InvalidComponentException invalid(String field, IllegalArgumentException reason) {
        return new InvalidComponentException(
                "metadata field '" + field + "' cannot be read (expected: PEM text; " + reason.getMessage() + ")");
    }

    @Override
    public void configure(Map<String, ?> configs) {
        settings = (Settings) configs.get(SETTINGS);
    }

    @Override
    public SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification) {
        Settings current = Objects.requireNonNull(settings, "the client calls configure() first");
        SSLEngine engine = current.context().createSSLEngine(peerHost, peerPort);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(current.verifiesServer() ? endpointIdentification : "");
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public SSLEngine createServerSslEngine(String peerHost, int peerPort) {
        throw new UnsupportedOperationException("for clients only");
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> nextConfigs) {
        return false;
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    public @Nullable KeyStore keystore() {
        return null;
    }

    @Override
    public @Nullable KeyStore truststore() {
        return null;
    }

    @Override
    public void close() {}
}
