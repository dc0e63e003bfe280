package dev.inlay.component.kafka.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.spi.LoginModule;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The metadata fields for TLS and logins, and the properties of Kafka's clients that they stand for. */
final class KafkaSecurity {

    static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("authType"),
            MetadataField.bool("authRequired"),
            MetadataField.bool("disableTls"),
            MetadataField.bool("skipVerify"),
            MetadataField.string("caCert"),
            MetadataField.string("clientCert"),
            MetadataField.string("clientKey").asSensitive(),
            MetadataField.string("saslUsername"),
            MetadataField.string("saslPassword").asSensitive(),
            MetadataField.string("saslMechanism")
                    .withDefault("PLAINTEXT")
                    .oneOf("PLAINTEXT", "PLAIN", "SHA-256", "SHA-512"),
            MetadataField.string("oidcTokenEndpoint"),
            MetadataField.string("oidcClientID"),
            MetadataField.string("oidcClientSecret").asSensitive(),
            MetadataField.string("oidcScopes").withDefault("openid"),
            MetadataField.string("oidcExtensions"));

    private static final String TYPES = "one of none, password, oidc, mtls, certificate";

    private static final String PEM = "PEM text";

    private final ComponentMetadata metadata;
    private final Map<String, Object> properties = new HashMap<>();

    private KafkaSecurity(ComponentMetadata metadata) {
        this.metadata = metadata;
    }

    /** @throws InvalidComponentException if a field is missing or wrong */
    static Map<String, Object> properties(ComponentMetadata metadata) {
        KafkaSecurity security = new KafkaSecurity(metadata);
        String type = security.type();
        boolean hasTls = !type.equals("none") && !metadata.flag("disableTls");
        switch (type) {
            case "none" -> {}
            case "certificate" -> security.required("caCert", PEM);
            case "mtls" -> {
                security.required("clientCert", PEM);
                security.required("clientKey", PEM);
                if (!hasTls) {
                    throw new InvalidComponentException(
                            "metadata field 'disableTls' is true (expected: false, because authType is mtls)");
                }
            }
            case "password" -> security.addPassword();
            case "oidc" -> security.addTokens();
            default ->
                throw new InvalidComponentException(
                        "metadata field 'authType' has '" + type + "' (expected: " + TYPES + ")");
        }
        if (hasTls) {
            security.properties.putAll(KafkaTls.properties(metadata));
        }
        boolean hasLogin = security.properties.containsKey(SaslConfigs.SASL_MECHANISM);
        String protocol = (hasLogin ? "SASL_" : "") + (hasTls ? "SSL" : "PLAINTEXT");
        security.properties.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol);
        return security.properties;
    }

    private String type() {
        String type = metadata.find("authType");
        if (type != null) {
            return type.toLowerCase(Locale.ROOT);
        } else if (metadata.find("authRequired") == null) {
            throw new InvalidComponentException("metadata field 'authType' is missing (expected: " + TYPES + ")");
        }
        // The older form.
        return !metadata.flag("authRequired") ? "none" : metadata.find("saslPassword") != null ? "password" : "mtls";
    }

    private String required(String field, String expected) {
        String value = metadata.find(field);
        if (value == null) {
            throw new InvalidComponentException("metadata field '" + field + "' is missing (expected: " + expected
                    + ", because authType is " + type() + ")");
        }
        return value;
    }

    private void addPassword() {
        String mechanism = metadata.get("saslMechanism").toUpperCase(Locale.ROOT);
        boolean isScram = mechanism.startsWith("SHA");
        properties.put(SaslConfigs.SASL_MECHANISM, isScram ? "SCRAM-" + mechanism : "PLAIN");
        Map<String, String> options = new TreeMap<>();
        options.put("username", required("saslUsername", "a name"));
        options.put("password", required("saslPassword", "a password"));
        addLogin(isScram ? ScramLoginModule.class : PlainLoginModule.class, options);
    }

    private void addTokens() {
        Map<String, String> options = new TreeMap<>();
        options.put("oidcTokenEndpoint", required("oidcTokenEndpoint", "a URL"));
        options.put("oidcClientID", required("oidcClientID", "a name"));
        options.put("oidcClientSecret", required("oidcClientSecret", "a secret"));
        for (String field : List.of("oidcScopes", "oidcExtensions", "caCert")) {
            String value = metadata.find(field);
            if (value != null) {
                options.put(field, value);
            }
        }
        properties.put(SaslConfigs.SASL_MECHANISM, OAuthBearerLoginModule.OAUTHBEARER_MECHANISM);
        properties.put(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, KafkaOidcLogin.class);
        addLogin(OAuthBearerLoginModule.class, options);
    }

    private void addLogin(Class<? extends LoginModule> module, Map<String, String> options) {
        StringBuilder login = new StringBuilder(module.getName()).append(" required");
        options.forEach((name, value) -> login.append(' ')
                .append(name)
                .append("=\"")
                .append(value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .append('"'));
        properties.put(SaslConfigs.SASL_JAAS_CONFIG, login.append(';').toString());
    }
}
