package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.ConnectionFactory;
import dev.inlay.component.ComponentMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the fields of a manifest that have no effect. They are no errors, because Dapr accepts them. */
final class UnusedFields {

    private UnusedFields() {}

    /** A warning for each, without its value. */
    static List<String> of(ComponentMetadata metadata, ConnectionFactory connections) {
        List<String> warnings = new ArrayList<>();
        if (!metadata.flag("publisherConfirm")) {
            warnings.add(warning("publisherConfirm", "publishing always waits for the confirmation"));
        }
        if (metadata.flag("autoAck")) {
            Stream.of("requeueInFailure", "enableDeadLetter")
                    .filter(metadata::flag)
                    .forEach(field -> warnings.add(warning(field, "with autoAck, a failed message is acknowledged")));
        }
        if (metadata.find("connectionString") != null
                && !metadata.get("hostname").equals("localhost")) {
            warnings.add(warning("hostname", "connectionString has the address"));
        }
        String username = metadata.find("username");
        if (username != null && !username.equals(connections.getUsername())) {
            warnings.add(warning("username", "connectionString has another user"));
        }
        String password = metadata.find("password");
        if (password != null && !password.equals(connections.getPassword())) {
            warnings.add(warning("password", "it needs username, and a connectionString without a user"));
        }
        warnings.addAll(ofTls(metadata, connections));
        return warnings;
    }

    static List<String> ofTls(ComponentMetadata metadata, ConnectionFactory connections) {
        List<String> warnings = new ArrayList<>();
        List<String> tls = Stream.of("caCert", "clientCert", "clientKey")
                .filter(field -> metadata.find(field) != null)
                .toList();
        if (!connections.isSSL()) {
            tls.forEach(field -> warnings.add(warning(field, "the connection has no TLS (expected: amqps)")));
        } else if (tls.contains("clientCert") != tls.contains("clientKey")) {
            warnings.add(warning(tls.get(tls.size() - 1), "clientCert and clientKey need each other"));
        }
        return warnings;
    }

    private static String warning(String field, String reason) {
        return "metadata field '" + field + "' has no effect: " + reason;
    }
}
