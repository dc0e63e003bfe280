package dev.inlay.component.mongodb.internal;

import com.mongodb.connection.SslSettings;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.ErrorMessages;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options for TLS that Go's driver has in a connection string, and Java's does not.
 *
 * @param authorities a file
 * @param certificate the file of the client's certificate
 * @param key the file of its key, often the same
 * @param isInsecure whether any certificate of the server is accepted
 */
record MongoTls(
        @Nullable String authorities,
        @Nullable String certificate,
        @Nullable String key,
        boolean isInsecure) {

    private static final List<String> AUTHORITIES = List.of("tlscafile", "sslcertificateauthorityfile");
    private static final List<String> PAIR = List.of("tlscertificatekeyfile", "sslclientcertificatekeyfile");
    private static final List<String> CERTIFICATE = List.of("tlscertificatefile");
    private static final List<String> KEY = List.of("tlsprivatekeyfile");
    private static final List<String> INSECURE = List.of("tlsinsecure", "sslinsecure");
    private static final List<String> PASSWORD =
            List.of("tlscertificatekeyfilepassword", "sslclientcertificatekeypassword");

    /** Their names in lower case. */
    static final List<String> OPTIONS = Stream.of(AUTHORITIES, PAIR, CERTIFICATE, KEY, INSECURE)
            .flatMap(List::stream)
            .toList();

    /** @param options by their names in lower case */
    static MongoTls of(Map<String, String> options) {
        if (find(options, PASSWORD) != null) {
            throw new InvalidComponentException(
                    "the option tlsCertificateKeyFilePassword is not supported (expected: a key that is not encrypted)");
        }
        String pair = find(options, PAIR);
        MongoTls tls = new MongoTls(
                find(options, AUTHORITIES),
                pair == null ? find(options, CERTIFICATE) : pair,
                pair == null ? find(options, KEY) : pair,
                "true".equals(find(options, INSECURE)));
        if ((tls.certificate == null) != (tls.key == null)) {
            throw new InvalidComponentException(
                    "only one of the options tlsCertificateFile and tlsPrivateKeyFile is set (expected: both)");
        }
        return tls;
    }

    private static @Nullable String find(Map<String, String> options, List<String> names) {
        return names.stream()
                .map(options::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Reads files, so it must not be called on an event loop. */
    void apply(SslSettings.Builder settings) {
        if (authorities == null && certificate == null && !isInsecure) {
            return;
        }
        try {
            SslContextBuilder context = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
            if (isInsecure) {
                context.trustManager(InsecureTrustManagerFactory.INSTANCE);
                settings.invalidHostNameAllowed(true);
            } else if (authorities != null) {
                context.trustManager(certificates(authorities));
            }
            if (certificate != null && key != null) {
                context.keyManager(Pem.privateKey(read(key)), certificates(certificate));
            }
            settings.context(((JdkSslContext) context.build()).context());
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "a file of the options tlsCAFile or tlsCertificateKeyFile cannot be read: " + ErrorMessages.of(e)
                            + " (expected: X.509 certificates and an unencrypted key, PEM)");
        }
        if (authorities != null || certificate != null) {
            settings.enabled(true);
        }
    }

    private static List<X509Certificate> certificates(String file) throws IOException {
        List<X509Certificate> found = Pem.certificates(read(file));
        if (found.isEmpty()) {
            throw new IOException(file + " has no certificate");
        }
        return found;
    }

    private static String read(String file) throws IOException {
        return Pem.text(Files.readAllBytes(Path.of(file)));
    }
}
