package dev.inlay.controlplane.sentry;

import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.TrustBundleConfigMap;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.identity.Pem;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the bundle in the Secret {@code dapr-trust-bundle} and publishes its public part in the ConfigMap of the same
 * name. The Secret must exist at the start, although it can be empty: a missing Secret never counts as an empty one,
 * because then sentry would create a new root.
 */
final class KubernetesBundleStore implements BundleStore {

    private static final Logger LOG = LoggerFactory.getLogger(SentryLogScopes.CA);

    static final String NAME = TrustBundleConfigMap.NAME;

    /** The parts that are published. */
    private static final List<Part> PUBLISHED_PARTS = List.of(Part.ANCHORS, Part.JWKS);

    private final KubernetesClient client;
    private final String namespace;
    private final Map<Part, String> keys;
    private final TimeSource time;
    private @Nullable Secret last;
    private boolean deleted;
    private String publishFailure = "";

    KubernetesBundleStore(KubernetesClient client, String namespace, Map<Part, String> keys, TimeSource time) {
        this.client = client;
        this.namespace = namespace;
        this.keys = keys;
        this.time = time;
    }

    @Override
    public synchronized StoredBundle read() {
        Secret secret = secret();
        Map<String, String> data = Optional.ofNullable(secret.getData()).orElse(Map.of());
        Map<Part, String> parts = new EnumMap<>(Part.class);
        keys.forEach((part, key) -> {
            String value = data.get(key);
            if (value != null) {
                parts.put(part, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
            }
        });
        last = secret;
        return new StoredBundle(parts);
    }

    private Secret secret() {
        Secret secret;
        try {
            secret = client.secrets().inNamespace(namespace).withName(NAME).get();
        } catch (KubernetesClientException e) {
            throw new RoleStartException(
                    SentryLogScopes.CA,
                    "failed to get trust bundle secret " + namespace + "/" + NAME + ": " + KubernetesClients.reason(e),
                    e);
        }
        if (secret != null) {
            deleted = false;
            return secret;
        }
        if (last != null) {
            // The current credentials can be written back.
            deleted = true;
            return new SecretBuilder()
                    .withMetadata(metadata(last))
                    .withType(last.getType())
                    .build();
        }
        throw new RoleStartException(
                SentryLogScopes.CA,
                "the secret " + namespace + "/" + NAME
                        + " does not exist (expected: an empty secret before the first start, as the chart creates it)");
    }

    /**
     * The metadata of an object that replaces a deleted one. It keeps the labels and annotations, by which Helm
     * recognizes its objects.
     */
    private ObjectMeta metadata(@Nullable HasMetadata deletedObject) {
        ObjectMetaBuilder made = new ObjectMetaBuilder().withName(NAME).withNamespace(namespace);
        return deletedObject == null
                ? made.build()
                : made.withLabels(deletedObject.getMetadata().getLabels())
                        .withAnnotations(deletedObject.getMetadata().getAnnotations())
                        .build();
    }

    @Override
    public synchronized boolean write(StoredBundle bundle) {
        Secret before = last;
        if (before == null) {
            return false;
        }
        Map<String, String> data =
                new HashMap<>(Optional.ofNullable(before.getData()).orElse(Map.of()));
        keys.forEach((part, key) -> bundle.part(part)
                .ifPresentOrElse(
                        text -> data.put(
                                key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))),
                        () -> data.remove(key)));
        Secret next = new SecretBuilder(before).withData(data).build();
        try {
            last = createOrUpdate(next, deleted);
            deleted = false;
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            String solution = deleted
                    ? " (expected: permission to create it, or an empty secret of that name, which is filled again:"
                            + " kubectl create secret generic " + NAME + " -n " + namespace + ")"
                    : "";
            throw new RoleStartException(
                    SentryLogScopes.CA,
                    "failed to store CA bundle in secret: " + KubernetesClients.reason(e) + solution,
                    e);
        }
    }

    private <T extends HasMetadata> T createOrUpdate(T object, boolean isNew) {
        var resource = client.resource(object);
        return isNew ? resource.create() : resource.update();
    }

    @Override
    public synchronized void publish(StoredBundle bundle) {
        try {
            ConfigMap map =
                    client.configMaps().inNamespace(namespace).withName(NAME).get();
            boolean isNew = map == null;
            if (map == null) {
                map = new ConfigMapBuilder().withMetadata(metadata(last)).build();
            }
            Map<String, String> publishedData =
                    Optional.ofNullable(map.getData()).orElse(Map.of());
            if (isPublished(publishedData, bundle)) {
                return;
            }
            Map<String, String> data = new HashMap<>(publishedData);
            for (Part published : PUBLISHED_PARTS) {
                String key = keys.get(published);
                if (key != null) {
                    bundle.part(published).ifPresent(text -> data.put(key, text));
                }
            }
            createOrUpdate(new ConfigMapBuilder(map).withData(data).build(), isNew);
            publishFailure = "";
            LOG.info("Published the trust anchors in the configmap {}/{}", namespace, NAME);
        } catch (KubernetesClientException e) {
            String reason = KubernetesClients.reason(e);
            if (!reason.equals(publishFailure)) {
                publishFailure = reason;
                LOG.warn(
                        "Cannot publish the trust anchors in the configmap {}/{}, so new pods may fail to verify"
                                + " certificates; trying again: {} (expected: permission to get, create and update it)",
                        namespace,
                        NAME,
                        reason);
            }
        }
    }

    /** Compares the certificates and not their text, which may have another indentation or line end. */
    private boolean isPublished(Map<String, String> publishedData, StoredBundle bundle) {
        String anchors = publishedData.getOrDefault(nameOf(Part.ANCHORS), "");
        String kept = bundle.part(Part.ANCHORS).orElse("");
        String jwks = keys.containsKey(Part.JWKS) ? publishedData.getOrDefault(nameOf(Part.JWKS), "") : "";
        Set<X509Certificate> roots = certificates(kept);
        return (anchors.equals(kept)
                        || !roots.isEmpty() && certificates(anchors).equals(roots))
                && jwks.strip().equals(bundle.part(Part.JWKS).orElse("").strip());
    }

    private static Set<X509Certificate> certificates(String pem) {
        try {
            return new HashSet<>(Pem.certificates(pem));
        } catch (IllegalArgumentException unreadable) {
            return Set.of();
        }
    }

    @Override
    public String nameOf(Part part) {
        return keys.getOrDefault(part, "");
    }

    @Override
    public String location() {
        return "the secret and configmap " + namespace + "/" + NAME;
    }

    @Override
    public void recordEvent(String reason, String message) {
        String now =
                time.now().truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString();
        try {
            client.v1()
                    .events()
                    .inNamespace(namespace)
                    .resource(new EventBuilder()
                            .withNewMetadata()
                            .withGenerateName(NAME + ".")
                            .withNamespace(namespace)
                            .endMetadata()
                            .withNewInvolvedObject()
                            .withApiVersion("v1")
                            .withKind("Secret")
                            .withName(NAME)
                            .withNamespace(namespace)
                            .endInvolvedObject()
                            .withType("Normal")
                            .withReason(reason)
                            .withMessage(message)
                            .withFirstTimestamp(now)
                            .withLastTimestamp(now)
                            .withCount(1)
                            .withNewSource()
                            .withComponent("dapr-sentry")
                            .endSource()
                            .build())
                    .create();
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "Cannot create an event for {}: {} (expected: permission to create events)",
                    reason,
                    KubernetesClients.reason(e));
        }
    }
}
