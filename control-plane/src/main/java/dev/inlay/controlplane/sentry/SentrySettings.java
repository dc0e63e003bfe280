package dev.inlay.controlplane.sentry;

import dev.inlay.controlplane.kubernetes.DaprResources;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.yaml.YamlLimits;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The certificate settings of the control plane's Configuration ({@code spec.mtls}).
 *
 * @param workloadTtl the validity of workload certificates
 * @param clockSkew the maximum difference between clocks: certificates are valid this long before their issue
 * @param validators the configured token validators
 */
record SentrySettings(Duration workloadTtl, Duration clockSkew, List<ValidatorSettings> validators) {

    private static final Duration DEFAULT_TTL = Duration.ofHours(24);
    private static final Duration DEFAULT_CLOCK_SKEW = Duration.ofMinutes(15);

    /** The name and options of a token validator. */
    record ValidatorSettings(String name, Map<String, String> options) {}

    /** @throws RoleStartException if the file does not exist or is invalid */
    static SentrySettings ofFile(String path) {
        try {
            Object document = YamlLimits.load(TextFiles.read(Path.of(path)));
            return of(document, path);
        } catch (NoSuchFileException e) {
            throw notFound(path, "stat " + path + ": no such file or directory", e);
        } catch (IOException | RuntimeException e) {
            if (e instanceof RoleStartException known) {
                throw known;
            }
            throw notFound(path, String.valueOf(e.getMessage()), e);
        }
    }

    /** @throws RoleStartException if the object does not exist or is invalid */
    static SentrySettings ofObject(KubernetesClient client, String namespace, String name) {
        GenericKubernetesResource found = configuration(client, namespace, name);
        if (found == null) {
            throw notFound(name, "configurations.dapr.io \"" + name + "\" not found in namespace " + namespace, null);
        }
        return of(found.getAdditionalProperties(), name);
    }

    /**
     * Reads a Configuration from the cluster; null if it does not exist.
     *
     * @throws RoleStartException if the API server rejects the request
     */
    static @Nullable GenericKubernetesResource configuration(KubernetesClient client, String namespace, String name) {
        try {
            return client.genericKubernetesResources(DaprResources.CONFIGURATIONS)
                    .inNamespace(namespace)
                    .withName(name)
                    .get();
        } catch (KubernetesClientException e) {
            throw notFound(name, KubernetesClients.reason(e), e);
        }
    }

    /** The value at a path of a document; null if it does not exist. */
    static @Nullable Object at(@Nullable Object document, String... names) {
        Object value = document;
        for (String name : names) {
            value = value instanceof Map<?, ?> fields ? fields.get(name) : null;
        }
        return value;
    }

    private static SentrySettings of(@Nullable Object document, String source) {
        Object mtls = at(document, "spec", "mtls");
        return new SentrySettings(
                duration(at(mtls, "workloadCertTTL"), DEFAULT_TTL, "workloadCertTTL", source),
                duration(at(mtls, "allowedClockSkew"), DEFAULT_CLOCK_SKEW, "allowedClockSkew", source),
                validators(at(mtls, "tokenValidators")));
    }

    private static Duration duration(@Nullable Object text, Duration defaultValue, String name, String source) {
        if (text == null || text.toString().isEmpty()) {
            return defaultValue;
        }
        try {
            return Durations.parse(text.toString());
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(
                    SentryLogScopes.SENTRY,
                    "error parsing " + name + " of the Configuration " + source + ": " + e.getMessage(),
                    e);
        }
    }

    private static List<ValidatorSettings> validators(@Nullable Object list) {
        List<ValidatorSettings> validators = new ArrayList<>();
        for (Object entry : list instanceof List<?> entries ? entries : List.of()) {
            Map<String, String> options = new LinkedHashMap<>();
            if (at(entry, "options") instanceof Map<?, ?> values) {
                values.forEach((name, value) -> options.put(String.valueOf(name), String.valueOf(value)));
            }
            validators.add(new ValidatorSettings(String.valueOf(at(entry, "name")), options));
        }
        return validators;
    }

    private static RoleStartException notFound(String name, String reason, @Nullable Throwable cause) {
        String message = "loading default config. couldn't find config name \"" + name + "\": " + reason;
        return cause == null
                ? new RoleStartException(SentryLogScopes.SENTRY, message)
                : new RoleStartException(SentryLogScopes.SENTRY, message, cause);
    }
}
