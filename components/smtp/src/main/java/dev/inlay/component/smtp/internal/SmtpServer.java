package dev.inlay.component.smtp.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.PemManagers;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server of a binding, and how to reach it. */
final class SmtpServer {

    private static final Logger LOG = LoggerFactory.getLogger(SmtpServer.class);
    private static final int IMPLICIT_TLS_PORT = 465;
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    /** The hosts that get a password without TLS, as in Dapr. */
    private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "::1");

    private final ComponentMetadata metadata;
    private final String host;
    private final int port;
    private final Duration timeout;

    SmtpServer(ComponentContext context) {
        metadata = context.metadata();
        host = text("host").strip();
        port = metadata.number("port", 0);
        timeout = metadata.duration("timeout", Duration.ZERO);
        if (port < 1 || port > 65_535) {
            throw new InvalidComponentException("port is " + text("port") + " (expected: 1 to 65535)");
        }
        if (timeout.compareTo(MAX_TIMEOUT) > 0 || timeout.toMillis() < 1) {
            throw new InvalidComponentException("timeout is " + text("timeout") + " (expected: 1ms to 1h)");
        }
        if (text("user").isEmpty() != text("password").isEmpty()) {
            throw new InvalidComponentException("both user and password fields are required in metadata, or neither");
        }
        if (metadata.flag("skipTLSVerify")) {
            LOG.warn("{}: with skipTLSVerify, anybody can pose as the server", context.displayName());
        }
    }

    private String text(String field) {
        return Objects.toString(metadata.find(field), "");
    }

    String address() {
        return host + ":" + port;
    }

    /** Blocks. */
    Session session() throws GeneralSecurityException, IOException {
        boolean requiresStartTls = text("tls").equalsIgnoreCase("starttls");
        boolean isImplicit =
                text("tls").equalsIgnoreCase("implicit") || (port == IMPLICIT_TLS_PORT && !requiresStartTls);
        Properties properties = new Properties();
        BiConsumer<String, Object> set = (name, value) -> properties.put("mail.smtp." + name, value);
        set.accept("ssl.enable", isImplicit);
        set.accept("starttls.enable", !isImplicit);
        // Whoever is on the way to another machine could read the mail, or remove the server's offer of STARTTLS.
        set.accept(
                "starttls.required",
                requiresStartTls
                        || (!isImplicit
                                && text("tls").equalsIgnoreCase("auto")
                                && !InetAddress.getByName(host).isLoopbackAddress()));
        set.accept("ssl.protocols", "TLSv1.3 TLSv1.2");
        // Otherwise a failed handshake is repeated with the JVM's certificates.
        set.accept("socketFactory.fallback", false);
        set.accept("ssl.checkserveridentity", !metadata.flag("skipTLSVerify"));
        if (metadata.flag("skipTLSVerify")) {
            set.accept("ssl.trust", "*");
        } else if (!text("caCert").isBlank()) {
            set.accept("ssl.socketFactory", trusting(text("caCert")));
        }
        for (String step : List.of("connectiontimeout", "timeout", "writetimeout")) {
            set.accept(step, (int) timeout.toMillis());
        }
        // The name of this machine would take a DNS query, and would end up in the mail.
        set.accept("localhost", "localhost");
        set.accept("auth.mechanisms", "PLAIN LOGIN");
        set.accept("quitwait", false);
        return Session.getInstance(properties);
    }

    private static SSLSocketFactory trusting(String pem) throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        try {
            context.init(null, PemManagers.trust(pem).getTrustManagers(), null);
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException("caCert is not valid: " + e.getMessage() + " (expected: PEM text)");
        }
        return context.getSocketFactory();
    }

    /** Blocks until the server has accepted the mail for all of its recipients, or for none. */
    void send(Session session, Mail mail) throws MessagingException {
        Connection connection = new Connection(session, THIS_MACHINE.contains(host.toLowerCase(Locale.ROOT)));
        try {
            boolean logsIn = !text("user").isEmpty();
            connection.connect(host, port, logsIn ? text("user") : null, logsIn ? text("password") : null);
            connection.sendMessage(mail, mail.recipients());
        } catch (AuthenticationFailedException e) {
            throw new MessagingException(
                    connection.hasWithheldPassword
                            ? "the password is not sent over an unencrypted connection, and the server offers no"
                                    + " STARTTLS (cure: a port with TLS, or no user and password)"
                            : "the server has refused user and password",
                    e);
        } finally {
            try {
                connection.close();
            } catch (MessagingException e) {
                // A mail that has been accepted must not be sent again because of this.
                LOG.debug("the connection to {} did not end orderly", address(), e);
            }
        }
    }

    /** Angus Mail would log in without TLS to any server. */
    private static final class Connection extends SMTPTransport {

        private final boolean isLocal;
        private boolean hasWithheldPassword;

        Connection(Session session, boolean isLocal) {
            super(session, null);
            this.isLocal = isLocal;
        }

        @Override
        protected synchronized boolean supportsAuthentication(String mechanism) {
            hasWithheldPassword = !isLocal && !isSSL();
            return !hasWithheldPassword && super.supportsAuthentication(mechanism);
        }
    }
}
