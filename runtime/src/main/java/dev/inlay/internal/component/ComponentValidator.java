package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.SecretSource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.support.ComponentTexts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the component manifests of an application together. Does not connect to anything. Finds all faults that can
 * be found without the values of secrets.
 */
final class ComponentValidator {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentValidator.class);

    /** The secret store for manifests that name none: the one that Dapr has on Kubernetes. */
    static final String DEFAULT_SECRET_STORE = "kubernetes";

    private final AppIdentity app;
    private final FactoryCatalog catalog;
    private final CategoryFields categoryFields;
    private final Keyring applicationKeys;
    private final MetadataResolver resolver;
    private final Function<ComponentDefinition, ComponentContext> provisionalContext;
    private final List<Fault> faults = new ArrayList<>();

    ComponentValidator(
            AppIdentity app,
            FactoryCatalog catalog,
            CategoryFields categoryFields,
            Keyring applicationKeys,
            MetadataResolver resolver,
            Function<ComponentDefinition, ComponentContext> provisionalContext) {
        this.app = app;
        this.catalog = catalog;
        this.categoryFields = categoryFields;
        this.applicationKeys = applicationKeys;
        this.resolver = resolver;
        this.provisionalContext = provisionalContext;
    }

    /**
     * The components for this application, without those of denied types, in the order of their manifests.
     *
     * @throws InvalidManifestException with the faults of all manifests
     */
    List<ComponentDefinition> define(List<ComponentManifest> manifests, List<String> denied) {
        Map<String, ComponentManifest> byName = new LinkedHashMap<>();
        for (ComponentManifest manifest : manifests) {
            if (isInScope(manifest) && isAllowed(manifest, denied)) {
                addUnlessDuplicate(manifest, byName);
            }
        }
        Map<String, ComponentDefinition> definitions = new LinkedHashMap<>();
        for (ComponentManifest manifest : byName.values()) {
            ComponentDefinition definition = define(manifest, byName);
            if (definition != null) {
                definitions.put(manifest.name(), definition);
            }
        }
        checkForCycles(definitions);
        checkActorStores(definitions.values());
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return List.copyOf(definitions.values());
    }

    private boolean isInScope(ComponentManifest manifest) {
        return manifest.scopes().isEmpty() || manifest.scopes().contains(app.appId());
    }

    private static boolean isAllowed(ComponentManifest manifest, List<String> denied) {
        String typeAndVersion = manifest.type() + "/" + ComponentTexts.canonical(manifest.version());
        for (String entry : denied) {
            if (entry.equalsIgnoreCase(manifest.type()) || entry.equalsIgnoreCase(typeAndVersion)) {
                LOG.warn(
                        "component '{}' cannot be loaded because components of type '{}' are not allowed (denied by"
                                + " spec.components.deny of a Configuration)",
                        manifest.name(),
                        manifest.displayName());
                return false;
            }
        }
        return true;
    }

    private void addUnlessDuplicate(ComponentManifest manifest, Map<String, ComponentManifest> byName) {
        ComponentManifest first = byName.putIfAbsent(manifest.name(), manifest);
        if (first != null) {
            faults.add(new Fault(
                    manifest.source(),
                    "",
                    "component " + manifest.displayName() + " is already defined as " + first.displayName() + " in "
                            + first.source() + " (expected: one definition; rename or delete one)"));
        }
    }

    private @Nullable ComponentDefinition define(ComponentManifest manifest, Map<String, ComponentManifest> byName) {
        int before = faults.size();
        EncryptionKeys.check(manifest, applicationKeys, faults);
        Map<String, String> values = resolver.resolve(manifest, faults);
        List<MetadataItem.SecretKeyRef> secrets = references(manifest, byName);
        Fault noStore = secrets.isEmpty() ? null : missingStore(manifest, secrets.get(0), byName);
        if (noStore != null && ProtectiveFields.needSecrets(manifest)) {
            faults.add(noStore);
        }
        ComponentFactory factory = catalog.find(manifest.type(), manifest.version());
        if (factory == null) {
            faults.add(catalog.unknownTypeFault(manifest));
            return null;
        }
        List<MetadataField> fields = hidingSecrets(manifest, categoryFields.of(factory));
        if (!factory.acceptsUnknownFields()) {
            warnOfUnknownFields(manifest, fields);
        }
        ComponentDefinition definition = new ComponentDefinition(
                manifest,
                factory,
                fields,
                values,
                secrets,
                secrets.isEmpty() || noStore != null ? "" : storeName(manifest),
                noStore == null ? null : noStore.toString());
        ComponentMetadata.faults(definition.fieldsWithoutSecrets(), values)
                .forEach(fault -> faults.add(new Fault(
                        manifest.source(), manifest.fieldPath(fault.field()), fault.problem(), fault.daprMessage())));
        if (faults.size() == before && !definition.needsSecrets()) {
            checkAsWhole(definition);
        } else if (faults.size() == before && noStore != null) {
            ComponentDefinition withoutSecrets = definition.withoutSecrets();
            if (canStart(withoutSecrets)) {
                LOG.warn("component {} starts without a secret: {}", manifest.displayName(), noStore);
                return withoutSecrets;
            }
            LOG.warn("component {} is not loaded without its secret store: {}", manifest.displayName(), noStore);
        }
        return definition;
    }

    /**
     * A file that is shared with Kubernetes names no store; as in Dapr, its component starts without its login. A secret store does
     * not, because the components that read from it would then start, too, and their failures would fail the start.
     */
    private boolean canStart(ComponentDefinition withoutSecrets) {
        if (!withoutSecrets.manifest().secretStore().isEmpty()
                || withoutSecrets.isSecretStore()
                || !ProtectiveFields.areAllOptional(withoutSecrets.manifest())
                || !ComponentMetadata.faults(withoutSecrets.fields(), withoutSecrets.values())
                        .isEmpty()) {
            return false;
        }
        try {
            withoutSecrets.create(provisionalContext.apply(withoutSecrets));
            return true;
        } catch (RuntimeException e) {
            LOG.debug("component {} cannot do without its secrets", withoutSecrets.displayName(), e);
            return false;
        }
    }

    /** Marks fields as sensitive if their values are resolved secrets, so messages do not contain them. */
    private static List<MetadataField> hidingSecrets(ComponentManifest manifest, List<MetadataField> fields) {
        Set<String> secrets = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        manifest.metadata().stream()
                .filter(MetadataItem.Secret.class::isInstance)
                .forEach(item -> secrets.add(item.name()));
        return secrets.isEmpty()
                ? fields
                : fields.stream()
                        .map(field -> ComponentDefinition.isAmong(field, secrets) ? field.asSensitive() : field)
                        .toList();
    }

    private void checkAsWhole(ComponentDefinition definition) {
        try {
            definition.create(provisionalContext.apply(definition));
        } catch (InvalidComponentException e) {
            ComponentManifest manifest = definition.manifest();
            faults.add(new Fault(manifest.source(), "", "component " + manifest.displayName() + ": " + e.getMessage()));
        }
    }

    private static void warnOfUnknownFields(ComponentManifest manifest, List<MetadataField> fields) {
        Map<String, String> names = new LinkedHashMap<>();
        manifest.metadata().forEach(item -> names.put(item.name(), ""));
        List<String> known = fields.stream().map(MetadataField::name).toList();
        for (String unknown : ComponentMetadata.unknown(fields, names)) {
            LOG.warn(
                    "component {} does not know {} and ignores it{} ({})",
                    manifest.displayName(),
                    manifest.fieldPath(unknown),
                    SimilarNames.hint(unknown, known),
                    manifest.source());
        }
    }

    private static String storeName(ComponentManifest manifest) {
        return manifest.secretStore().isEmpty() ? DEFAULT_SECRET_STORE : manifest.secretStore();
    }

    /**
     * The references that a secret store must resolve. The operator needs no store, so without one a reference that it has left is
     * only a missing key.
     */
    private static List<MetadataItem.SecretKeyRef> references(
            ComponentManifest manifest, Map<String, ComponentManifest> byName) {
        List<MetadataItem.SecretKeyRef> references = manifest.metadata().stream()
                .filter(MetadataItem.SecretKeyRef.class::isInstance)
                .map(MetadataItem.SecretKeyRef.class::cast)
                .toList();
        if (!ClusterResourceReader.isOfCluster(manifest.source())
                || !storeName(manifest).equals(DEFAULT_SECRET_STORE)
                || byName.containsKey(DEFAULT_SECRET_STORE)
                || !ProtectiveFields.areAllOptional(manifest)) {
            return references;
        }
        references.forEach(reference -> LOG.warn(
                "component {} starts without a secret: {} refers to key '{}' of secret '{}', which has no value ({})",
                manifest.displayName(),
                manifest.fieldPath(reference.name()),
                reference.key(),
                reference.secretName(),
                manifest.source()));
        return List.of();
    }

    /** What is wrong with the secret store of a manifest; null if it exists. */
    private static @Nullable Fault missingStore(
            ComponentManifest manifest, MetadataItem.SecretKeyRef reference, Map<String, ComponentManifest> byName) {
        String name = storeName(manifest);
        ComponentManifest store = byName.get(name);
        if (store != null && store.isSecretStore()) {
            return null;
        }
        String problem;
        if (manifest.secretStore().isEmpty()) {
            problem = "is missing, but " + manifest.fieldPath(reference.name()) + " refers to the secret '"
                    + reference.secretName() + "'";
        } else if (store != null) {
            problem = "names '" + name + "', which is no secret store but " + store.displayName();
        } else {
            problem = "names '" + name + "', which is not defined" + SimilarNames.hint(name, byName.keySet());
        }
        List<String> stores = byName.values().stream()
                .filter(other -> ComponentTexts.category(other.type()).equals(SecretSource.CATEGORY))
                .map(ComponentManifest::name)
                .toList();
        String expected = stores.isEmpty()
                ? "the name of a secret store component; none is defined"
                : "the name of a secret store component: " + String.join(", ", stores);
        return new Fault(manifest.source(), "auth.secretStore", problem + " (expected: " + expected + ")");
    }

    /** Secret stores may take their own credentials from other secret stores, but not in a cycle. */
    private void checkForCycles(Map<String, ComponentDefinition> definitions) {
        Set<String> reported = new LinkedHashSet<>();
        for (ComponentDefinition start : definitions.values()) {
            Set<String> path = new LinkedHashSet<>();
            String name = start.manifest().name();
            while (!name.isEmpty() && path.add(name)) {
                ComponentDefinition next = definitions.get(name);
                name = next == null ? "" : next.secretStore();
            }
            boolean isCycle = name.equals(start.manifest().name());
            if (isCycle && reported.stream().noneMatch(path::contains)) {
                reported.addAll(path);
                faults.add(new Fault(
                        start.manifest().source(),
                        "auth.secretStore",
                        "secret stores need one another's secrets: " + String.join(" needs ", path) + " needs " + name
                                + " (expected: one of them without secretKeyRef)"));
            }
        }
    }

    /** All actors of an application are in one state store. Each of several has the fault, so that one in use can stay. */
    private void checkActorStores(Collection<ComponentDefinition> definitions) {
        List<ComponentManifest> stores = definitions.stream()
                .filter(ComponentDefinition::isActorStore)
                .map(ComponentDefinition::manifest)
                .toList();
        if (stores.size() < 2) {
            return;
        }
        for (ComponentManifest store : stores) {
            ComponentManifest other = stores.get(store == stores.get(0) ? 1 : 0);
            faults.add(new Fault(
                    store.source(),
                    "",
                    "component " + store.displayName() + " and " + other.displayName() + " in " + other.source()
                            + " are both for actors (expected: actorStateStore in one of them only)",
                    other.name() + " is already the actor state store, only one actor state store is allowed",
                    true));
        }
    }
}
