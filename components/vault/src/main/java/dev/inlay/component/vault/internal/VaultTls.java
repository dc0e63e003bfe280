package dev.inlay.component.vault.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.ErrorMessages;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.client.HttpClient;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;

/** How the certificate of the server is verified. */
final class VaultTls {

    private static final Logger LOG = LoggerFactory.getLogger(VaultTls.class);

    private static final String PEM = "caPem";

    /** The fields for authorities, in Dapr's order of precedence. */
    private static final List<String> AUTHORITIES = List.of(PEM, "caPath", "caCert");

    private final ComponentMetadata metadata;
    private final boolean skipsVerification;
    private final @Nullable SNIHostName serverName;

    private VaultTls(ComponentMetadata metadata, boolean skipsVerification, @Nullable SNIHostName serverName) {
        this.metadata = metadata;
        this.skipsVerification = skipsVerification;
        this.serverName = serverName;
    }

    static VaultTls of(ComponentContext context, boolean isSecure) {
        ComponentMetadata metadata = context.metadata();
        // As in Dapr: a manifest that is verified there must be verified here.
        boolean skips = "true".equals(metadata.find("skipVerify"));
        if (!skips && metadata.flag("skipVerify")) {
            LOG.warn("Secret store {}: the field 'skipVerify' has an effect only if it is 'true'", context.name());
        } else if (skips && isSecure) {
            LOG.warn("Secret store {} does not verify Vault's certificate, because of 'skipVerify'", context.name());
        }
        AUTHORITIES.stream()
                .filter(field -> metadata.find(field) != null)
                .skip(skips || !isSecure ? 0 : 1)
                .forEach(field -> LOG.warn(
                        "Secret store {}: the field '{}' has no effect, because {}",
                        context.name(),
                        field,
                        !isSecure ? "'vaultAddr' has no https" : skips ? "of 'skipVerify'" : "another names the CA"));
        String name = metadata.find("tlsServerName");
        try {
            return new VaultTls(metadata, skips, name == null ? null : new SNIHostName(name));
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "metadata field 'tlsServerName' is '" + name + "' (expected: a host name, without a port)");
        }
    }

    /** Reads files, so it must not be called on an event loop. */
    HttpClient apply(HttpClient client) {
        GenericSslContextSpec<SslContextBuilder> context =
                Http11SslContextSpec.forClient().configure(this::configure);
        return client.secure(tls -> {
            var settings = tls.sslContext(context);
            if (serverName != null) {
                settings.serverNames(serverName);
            }
            if (skipsVerification) {
                // Replaces Reactor Netty's own, which checks the name.
                settings.handlerConfigurator(handler -> {});
            }
        });
    }

    private void configure(SslContextBuilder context) {
        context.sslProvider(SslProvider.JDK).protocols("TLSv1.3", "TLSv1.2");
        if (skipsVerification) {
            context.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null);
            return;
        }
        context.endpointIdentificationAlgorithm("HTTPS");
        AUTHORITIES.stream()
                .filter(field -> metadata.find(field) != null)
                .findFirst()
                .ifPresent(field -> context.trustManager(authorities(field, metadata.get(field))));
    }

    private static List<X509Certificate> authorities(String field, String value) {
        try {
            List<X509Certificate> found = field.equals(PEM) ? Pem.certificates(value) : read(Path.of(value));
            if (found.isEmpty()) {
                throw new IOException("it has no certificate");
            }
            return found;
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new InvalidComponentException("metadata field '" + field + "' cannot be read: " + ErrorMessages.of(e)
                    + " (expected: X.509 certificates, PEM)");
        }
    }

    /** A file, or all files below a folder. Kubernetes mounts them as links. */
    private static List<X509Certificate> read(Path path) throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                found.addAll(Pem.certificates(Pem.text(Files.readAllBytes(file))));
            }
        }
        return found;
    }
}
