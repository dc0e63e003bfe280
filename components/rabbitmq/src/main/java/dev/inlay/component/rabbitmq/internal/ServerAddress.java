package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import com.rabbitmq.client.impl.DefaultExceptionHandler;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.identity.PemManagers;
import dev.inlay.internal.support.DetachedThreads;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Reads the fields that say where the server is, and how to log in. */
final class ServerAddress {

    static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("connectionString").asSensitive().withAliases("host"),
            MetadataField.string("protocol").oneOf("amqp", "amqps"),
            MetadataField.string("hostname").withDefault("localhost"),
            MetadataField.string("username"),
            MetadataField.string("password").asSensitive(),
            MetadataField.string("caCert"),
            MetadataField.string("clientCert"),
            MetadataField.string("clientKey").asSensitive(),
            MetadataField.bool("saslExternal"),
            MetadataField.duration("heartBeat").withDefault("10s"));

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);

    /** Also for queues whose leader is being elected. */
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(30);

    /** The most that RabbitMQ can be set to. The client's own limit would cut the connection at each larger message. */
    private static final int MAX_MESSAGE = 512 << 20;

    private ServerAddress() {}

    /** Without a warning for each lost connection, which is logged with its address elsewhere. */
    private static final class QuietExceptionHandler extends DefaultExceptionHandler {
        @Override
        public void handleUnexpectedConnectionDriverException(Connection connection, Throwable exception) {}
    }

    /** @throws InvalidComponentException if a field cannot be read; the message contains no password */
    static ConnectionFactory connections(ComponentMetadata metadata) {
        return connections(metadata, "connectionString");
    }

    /** @param field the one with the address */
    static ConnectionFactory connections(ComponentMetadata metadata, String field) {
        URI uri = uri(metadata, field);
        ConnectionFactory factory = new ConnectionFactory();
        // Subscriptions and publishers open a connection again themselves.
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(Math.toIntExact(CONNECT_LIMIT.toMillis()));
        factory.setChannelRpcTimeout(Math.toIntExact(REPLY_LIMIT.toMillis()));
        factory.setMaxInboundMessageBodySize(MAX_MESSAGE);
        factory.setExceptionHandler(new QuietExceptionHandler());
        factory.setThreadFactory(task -> DetachedThreads.create(task, "inlay-rabbitmq-client"));
        // Before the address, which can have its own.
        factory.setRequestedHeartbeat(
                Math.toIntExact(metadata.duration("heartBeat", Duration.ZERO).toSeconds()));
        try {
            if ("amqps".equalsIgnoreCase(uri.getScheme())) {
                // Before the address: without this, the client would trust any server.
                factory.useSslProtocol(tls(metadata));
                factory.enableHostnameVerification();
            }
            setAddress(factory, uri);
        } catch (GeneralSecurityException | URISyntaxException | IllegalArgumentException e) {
            throw invalidAddress(field);
        }
        String username = metadata.find("username");
        String password = metadata.find("password");
        if (uri.getUserInfo() == null && username != null) {
            factory.setUsername(username);
            factory.setPassword(password == null ? "" : password);
        }
        if (metadata.flag("saslExternal")) {
            factory.setSaslConfig(DefaultSaslConfig.EXTERNAL);
        }
        return factory;
    }

    /** The client would decode escapes as ASCII, and refuse a password with a colon. */
    private static void setAddress(ConnectionFactory factory, URI uri)
            throws GeneralSecurityException, URISyntaxException {
        String login = uri.getRawUserInfo();
        factory.setUri(login == null ? uri : new URI(uri.toString().replaceFirst(Pattern.quote(login + "@"), "")));
        if (login != null) {
            String[] parts = login.split(":", 2);
            factory.setUsername(decoded(parts[0]));
            if (parts.length == 2 && !parts[1].isEmpty()) {
                factory.setPassword(decoded(parts[1]));
            }
        }
        String path = uri.getRawPath();
        if (path != null && path.length() > 1) {
            factory.setVirtualHost(decoded(path.substring(1)));
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static URI uri(ComponentMetadata metadata, String field) {
        String protocol = metadata.find("protocol");
        String text = metadata.find(field);
        if (text == null) {
            text = (protocol == null ? "amqp" : protocol) + "://" + metadata.get("hostname");
        }
        try {
            // A slash without a name after it means the default virtual host, as for Dapr.
            URI uri = new URI(text.strip().replaceFirst("(?<=[^/])/$", ""));
            if (uri.getHost() == null) {
                throw invalidAddress(field);
            } else if (protocol != null && !protocol.equalsIgnoreCase(uri.getScheme())) {
                throw new InvalidComponentException(
                        "metadata field 'protocol' is " + protocol + " (expected: that of " + field + ", or none)");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw invalidAddress(field);
        }
    }

    private static InvalidComponentException invalidAddress(String field) {
        return new InvalidComponentException("metadata field '" + field + "' is not an address (expected:"
                + " amqp://user:password@host:5672/virtual-host, or amqps://…)");
    }

    private static SSLContext tls(ComponentMetadata metadata) {
        String certificate = metadata.find("clientCert");
        String key = metadata.find("clientKey");
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    certificate == null || key == null
                            ? null
                            : PemManagers.keys(certificate, key).getKeyManagers(),
                    PemManagers.trust(metadata.find("caCert")).getTrustManagers(),
                    null);
            return context;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new InvalidComponentException("metadata fields 'caCert', 'clientCert' or 'clientKey' cannot be read"
                    + " (expected: X.509 certificates and an unencrypted key, PEM)");
        }
    }
}
