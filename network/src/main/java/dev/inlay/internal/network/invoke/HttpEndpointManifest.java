package dev.inlay.internal.network.invoke;

import dev.inlay.component.Fault;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceValueResolver;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTPEndpoint: an external HTTP service that is called by name, like an application.
 *
 * @param name the name, used instead of an app id
 * @param baseUrl the URL that every path is appended to, without a trailing slash
 * @param headers headers of every request; they replace the caller's
 * @param tls TLS certificates and keys, by their names in {@code clientTLS}
 * @param secretStore the secret store for these values; empty if the manifest names none
 * @param source where it was read
 */
record HttpEndpointManifest(
        String name,
        URI baseUrl,
        List<MetadataItem> headers,
        List<MetadataItem> tls,
        String secretStore,
        ResourceSource source) {

    static final String ROOT_CA = "rootCA";
    static final String CERTIFICATE = "certificate";
    static final String PRIVATE_KEY = "privateKey";

    private static final Logger LOG = LoggerFactory.getLogger(HttpEndpoint.class);

    private static final URI INVALID_URL = URI.create("http://invalid");
    private static final Set<String> RENEGOTIATION = Set.of("Never", "OnceAsClient", "FreelyAsClient");

    /**
     * Reads an endpoint.
     *
     * @param secretStores the names of all secret stores
     * @param faults faults are added here
     */
    static HttpEndpointManifest read(Resource resource, List<String> secretStores, List<Fault> faults) {
        ManifestFields body = ManifestFields.of(resource.source(), resource.body(), faults);
        ManifestFields spec = body.child("spec");
        ManifestFields tls = spec.child("clientTLS");
        checkTls(tls);
        HttpEndpointManifest manifest = new HttpEndpointManifest(
                resource.name(),
                baseUrl(spec),
                spec.items("headers").stream()
                        .map(header ->
                                ComponentResources.readItem(header.requiredText("name", "Accept-Language"), header))
                        .toList(),
                List.of(ROOT_CA, CERTIFICATE, PRIVATE_KEY).stream()
                        .filter(tls::has)
                        .map(field -> ComponentResources.readItem(field, tls.child(field)))
                        .toList(),
                body.child("auth").text("secretStore"),
                resource.source());
        ResourceValueResolver.checkSecretStore(manifest.tls(), manifest.secretStore(), secretStores, body);
        warnOfMissingStore(manifest, resource, secretStores);
        EndpointTls.check(manifest.tls(), tls);
        return manifest;
    }

    /** Without its secret a header is empty, and the server can refuse the call. Without its certificates TLS would be weaker. */
    private static void warnOfMissingStore(
            HttpEndpointManifest manifest, Resource resource, List<String> secretStores) {
        List<Fault> warnings = new ArrayList<>();
        ResourceValueResolver.checkSecretStore(
                manifest.headers(),
                manifest.secretStore(),
                secretStores,
                ManifestFields.of(resource.source(), resource.body(), warnings));
        warnings.forEach(warning -> LOG.warn("http endpoint {} sends empty headers: {}", manifest.name(), warning));
    }

    private static void checkTls(ManifestFields tls) {
        if (tls.has(CERTIFICATE) != tls.has(PRIVATE_KEY)) {
            String missing = tls.has(CERTIFICATE) ? PRIVATE_KEY : CERTIFICATE;
            tls.fault(missing, "is missing, but its counterpart is there (expected: both, or neither)");
        }
        String renegotiation = tls.text("renegotiation");
        if (!renegotiation.isEmpty() && !RENEGOTIATION.contains(renegotiation)) {
            tls.fault("renegotiation", "is '" + renegotiation + "' (expected: Never, OnceAsClient or FreelyAsClient)");
        }
    }

    private static URI baseUrl(ManifestFields spec) {
        String text = spec.requiredText("baseUrl", "https://api.example.com");
        URI url = text.isBlank() ? INVALID_URL : parse(text);
        if (url == null) {
            spec.fault(
                    "baseUrl",
                    "'" + text + "' is no URL (expected: http or https, host and path, as"
                            + " https://api.example.com/v1)");
            return INVALID_URL;
        }
        return url;
    }

    /** An absolute HTTP URL without a trailing slash; null if the text is not one. */
    static @Nullable URI parse(String text) {
        try {
            String withoutSlash = text.strip().replaceAll("/+$", "");
            URI url = new URI(withoutSlash);
            boolean isHttp = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
            boolean isBaseUrl = url.getHost() != null && url.getRawQuery() == null && url.getRawFragment() == null;
            return isHttp && isBaseUrl ? url : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }
}
