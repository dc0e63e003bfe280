package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.SecretSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Resolves the values in resources other than components: from the manifest, from environment variables and from secret
 * stores. Thread-safe.
 */
public final class ResourceValueResolver {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceValueResolver.class);

    private final AppIdentity app;
    private final ComponentLookup components;
    private final AllowedEnvironment environment;

    /**
     * @param components contains the secret stores
     * @param variables reads environment variables
     */
    public ResourceValueResolver(
            AppIdentity app, ComponentLookup components, Function<String, @Nullable String> variables) {
        this.app = app;
        this.components = components;
        this.environment = new AllowedEnvironment(variables);
    }

    /**
     * The values by item name, in their order. Waits for the secret store if there are secrets. Fails with a message
     * that contains the item and what is missing.
     *
     * @param secretStore the secret store; empty for the default one
     * @param place returns the path of an item in its resource, for messages
     */
    public Mono<Map<String, String>> resolve(
            List<MetadataItem> items, String secretStore, UnaryOperator<String> place) {
        List<MetadataItem.SecretKeyRef> secrets = secrets(items);
        if (secrets.isEmpty()) {
            return Mono.fromSupplier(() -> combine(items, Map.of(), place));
        }
        return Mono.defer(() -> {
                    String name = storeName(secretStore);
                    ComponentHandle<SecretSource> store = components.find(SecretSource.class, name);
                    return store == null
                            ? Mono.error(components.notFoundError(SecretSource.class, name))
                            : store.whenReady()
                                    .flatMap(ready ->
                                            new SecretReferences(secrets, name, place).resolve(ready, app.namespace()));
                })
                .map(found -> combine(items, found.requiring(gap -> true).values(), place));
    }

    /**
     * The values by item name, in their order.
     *
     * @param missing which secrets do not exist, so that their items are empty; null if all exist
     */
    public record Values(
            Map<String, String> byName, @Nullable String missing) {

        /** The names only, because values may be secret. */
        @Override
        public String toString() {
            return byName.keySet().toString();
        }
    }

    /** Like {@link #resolve}, but an item is empty if its store, secret or key does not exist. Fails if the store does. */
    public Mono<Values> resolveExisting(List<MetadataItem> items, String secretStore, UnaryOperator<String> place) {
        List<MetadataItem.SecretKeyRef> secrets = secrets(items);
        String name = storeName(secretStore);
        return Mono.defer(() -> {
            ComponentHandle<SecretSource> store = components.find(SecretSource.class, name);
            if (secrets.isEmpty() || store == null) {
                String missing = secrets.isEmpty()
                        ? null
                        : place.apply(secrets.get(0).name()) + " refers to secret store '" + name
                                + "', which is not defined";
                return Mono.just(new Values(combine(items, Map.of(), place), missing));
            }
            return store.whenReady()
                    .flatMap(ready -> new SecretReferences(secrets, name, place).resolve(ready, app.namespace()))
                    .map(found -> found.requiring(gap -> gap.storeFailure() != null))
                    .map(found -> new Values(
                            combine(items, found.values(), place), found.gaps().isEmpty() ? null : found.problems()));
        });
    }

    /**
     * Adds a fault if these items need a secret store that does not exist.
     *
     * @param secretStore the store in the manifest; empty if there is none
     * @param stores the names of all secret stores
     * @param body the resource
     */
    public static void checkSecretStore(
            List<MetadataItem> items, String secretStore, List<String> stores, ManifestFields body) {
        if (secrets(items).isEmpty() || stores.contains(storeName(secretStore))) {
            return;
        }
        body.child("auth")
                .fault(
                        "secretStore",
                        (secretStore.isEmpty()
                                        ? "is missing, but there are references to secrets"
                                        : "names '" + secretStore + "', which is no secret store"
                                                + SimilarNames.hint(secretStore, stores))
                                + " (expected: the name of a secret store component"
                                + (stores.isEmpty() ? "; none is defined)" : ": " + String.join(", ", stores) + ")"));
    }

    private static List<MetadataItem.SecretKeyRef> secrets(List<MetadataItem> items) {
        return items.stream()
                .filter(MetadataItem.SecretKeyRef.class::isInstance)
                .map(MetadataItem.SecretKeyRef.class::cast)
                .toList();
    }

    private static String storeName(String secretStore) {
        return secretStore.isEmpty() ? ComponentValidator.DEFAULT_SECRET_STORE : secretStore;
    }

    private Map<String, String> combine(
            List<MetadataItem> items, Map<String, String> secrets, UnaryOperator<String> place) {
        Map<String, String> values = new LinkedHashMap<>();
        for (MetadataItem item : items) {
            if (item instanceof MetadataItem.Value value) {
                values.put(item.name(), value.value());
            } else if (item instanceof MetadataItem.Secret secret) {
                values.put(item.name(), secret.value());
            } else if (item instanceof MetadataItem.EnvRef reference) {
                if (!environment.isAllowed(reference.variable())) {
                    LOG.warn(
                            "{} refers to the environment variable '{}', which manifests may not read; it stays empty",
                            place.apply(item.name()),
                            reference.variable());
                }
                values.put(item.name(), environment.value(reference.variable()));
            } else {
                values.put(item.name(), secrets.getOrDefault(item.name(), ""));
            }
        }
        return values;
    }
}
