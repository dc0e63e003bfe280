package dev.inlay.internal.network.invoke;

import dev.inlay.component.MetadataItem;
import dev.inlay.internal.component.ManifestFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads the TLS settings of an endpoint. */
final class EndpointTls {

    private EndpointTls() {}

    /** Adds a fault for each invalid value in the manifest. Values in secrets are not checked. */
    static void check(List<MetadataItem> items, ManifestFields clientTls) {
        Map<String, String> literals = new HashMap<>();
        items.forEach(item -> {
            if (item instanceof MetadataItem.Value value) {
                literals.put(value.name(), value.value());
            }
        });
        ClientTls tls = of(literals);
        if (!new ClientTls(tls.rootCa(), null, null).isReadable()) {
            clientTls.fault(HttpEndpointManifest.ROOT_CA, "cannot be read (expected: X.509 certificates, PEM)");
        }
        if (!new ClientTls(null, tls.certificate(), tls.privateKey()).isReadable()) {
            clientTls.fault(
                    HttpEndpointManifest.CERTIFICATE,
                    "cannot be read with privateKey (expected: an X.509 certificate and its key, unencrypted, PEM)");
        }
    }

    private static ClientTls of(Map<String, String> values) {
        return new ClientTls(
                values.get(HttpEndpointManifest.ROOT_CA),
                values.get(HttpEndpointManifest.CERTIFICATE),
                values.get(HttpEndpointManifest.PRIVATE_KEY));
    }

    /**
     * Reads the values by their names in {@code clientTLS}.
     *
     * @param place returns the path of a field, for messages
     * @throws IllegalArgumentException if a value is invalid; the message does not contain it
     */
    static ClientTls of(Map<String, String> values, UnaryOperator<String> place) {
        ClientTls tls = of(values);
        if (!tls.isReadable()) {
            throw new IllegalArgumentException(place.apply(String.join(", ", values.keySet()))
                    + " cannot be read (expected: X.509 certificates and an unencrypted key, PEM)");
        }
        return tls;
    }
}
