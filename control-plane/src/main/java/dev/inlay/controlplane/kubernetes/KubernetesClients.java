package dev.inlay.controlplane.kubernetes;

import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.process.internal.user.ContainerUser;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the Kubernetes client, and reads what Kubernetes sets for the process: its namespace and user. */
public final class KubernetesClients {

    private KubernetesClients() {}

    /**
     * Creates a client. It connects on first use. Its calls block.
     *
     * @param kubeconfig a file; empty for the pod's service account or the defaults of the environment
     * @param scope the log scope of the fatal line
     * @throws RoleStartException if the client cannot be configured
     */
    public static KubernetesClient create(String kubeconfig, String scope) {
        try {
            Config config = kubeconfig.isEmpty()
                    ? new ConfigBuilder().withAutoConfigure().build()
                    : Config.fromKubeconfig(Path.of(kubeconfig).toFile());
            // fabric8 tries a WebSocket first. Where the server does not support that, the first events of the watch
            // are lost.
            config.setOnlyHttpWatches(true);
            KeyManager[] clientKeys = takeClientCertificate(config);
            KubernetesClientBuilder builder = new KubernetesClientBuilder()
                    .withConfig(config)
                    .withKubernetesSerialization(LenientSerialization.serialization());
            String serverName = takeServerName(config);
            TrustManager[] trustManagers = clientKeys.length > 0 || !serverName.isEmpty()
                    ? trustManagers(config, serverName)
                    : new TrustManager[0];
            builder.withHttpClientBuilderConsumer(http -> {
                http.addOrReplaceInterceptor(WatchEventInterceptor.class.getName(), new WatchEventInterceptor());
                if (trustManagers.length > 0) {
                    http.sslContext(clientKeys, trustManagers);
                }
            });
            return builder.build();
        } catch (RuntimeException | IOException | GeneralSecurityException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new RoleStartException(
                    scope,
                    "cannot configure the Kubernetes client: " + cause.getMessage()
                            + " (expected: --kubeconfig with a readable file, or a pod with a service account)",
                    e);
        }
    }

    /** Creates a client for the same cluster that uses the token of a user, and no other credentials. */
    public static KubernetesClient ofUser(KubernetesClient client, String token) {
        Config own = client.getConfiguration();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(own.getMasterUrl())
                .withCaCertFile(own.getCaCertFile())
                .withCaCertData(own.getCaCertData())
                .withTrustCerts(own.isTrustCerts())
                .withOauthToken(token)
                .build();
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(LenientSerialization.serialization())
                .build();
    }

    /** Why a request has failed. After a timeout, the exception of the client has no message. */
    public static String reason(KubernetesClientException failure) {
        String message = failure.getMessage();
        return message != null
                ? message
                : "the API server does not answer (" + ErrorMessages.of(ErrorMessages.rootCause(failure)) + ")";
    }

    private static TrustManager[] trustManagers(Config config, String serverName)
            throws IOException, GeneralSecurityException {
        TrustManager[] trustManagers = SSLUtils.trustManagers(config);
        if (!serverName.isEmpty()
                && trustManagers.length > 0
                && trustManagers[0] instanceof X509TrustManager chainVerifier) {
            return new TrustManager[] {new ServerNameTrustManager(chainVerifier, serverName)};
        }
        return trustManagers;
    }

    /**
     * Removes {@code tls-server-name} from the configuration and returns it; empty if it is not set. fabric8 does not
     * support the setting and logs a warning.
     */
    private static String takeServerName(Config config) {
        String serverName = Objects.requireNonNullElse(config.getTlsServerName(), "");
        config.setTlsServerName(null);
        return serverName;
    }

    /**
     * Removes the client certificate from the configuration and returns it; empty if there is noPassword. fabric8 cannot read
     * Ed25519 keys.
     */
    private static KeyManager[] takeClientCertificate(Config config) throws IOException, GeneralSecurityException {
        String certificates = decodeOrRead(config.getClientCertData(), config.getClientCertFile());
        String key = decodeOrRead(config.getClientKeyData(), config.getClientKeyFile());
        if (certificates.isEmpty() || key.isEmpty()) {
            return new KeyManager[0];
        }
        config.setClientCertData(null);
        config.setClientCertFile(null);
        config.setClientKeyData(null);
        config.setClientKeyFile(null);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        char[] noPassword = new char[0];
        store.setKeyEntry(
                "client",
                Pem.privateKey(key),
                noPassword,
                Pem.certificates(certificates).toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, noPassword);
        return keys.getKeyManagers();
    }

    private static String decodeOrRead(@Nullable String base64, @Nullable String file) throws IOException {
        if (base64 != null) {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
        }
        return file == null ? "" : TextFiles.read(Path.of(file));
    }

    /** The namespace of this process: the environment variable {@code NAMESPACE}, else {@code default}. */
    public static String namespace(EnvironmentVariables environment) {
        return environment.getOrDefault("NAMESPACE", "default");
    }

    /**
     * Rejects a start as root in a cluster, unless an environment variable allows it.
     *
     * @param scope the log scope of the fatal line
     * @throws RoleStartException if the process runs as root
     */
    public static void rejectRoot(EnvironmentVariables environment, String scope) {
        if (ContainerUser.isRoot() && !"true".equals(environment.apply(ContainerUser.OVERRIDE))) {
            throw new RoleStartException(
                    scope,
                    "this program must not run as root (UID 0) in Kubernetes (expected: a securityContext"
                            + " with runAsNonRoot; or " + ContainerUser.OVERRIDE + "=true to allow it)");
        }
    }
}
