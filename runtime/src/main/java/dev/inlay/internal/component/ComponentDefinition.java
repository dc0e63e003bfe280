package dev.inlay.internal.component;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.support.ComponentTexts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A validated component: its type is known, and its metadata is valid as far as can be checked without secrets.
 *
 * @param manifest its manifest
 * @param factory creates it
 * @param fields the metadata fields that it accepts
 * @param values the metadata that does not come from secrets
 * @param secrets the references to secrets in its metadata
 * @param secretStore the component name of the secret store for them; empty if there are none, or if it is missing
 * @param missingStore why there is no secret store for the references of the manifest; null if there is one, or if none is needed.
 *     The component is then loaded only if {@code secrets} is empty
 */
record ComponentDefinition(
        ComponentManifest manifest,
        ComponentFactory factory,
        List<MetadataField> fields,
        Map<String, String> values,
        List<MetadataItem.SecretKeyRef> secrets,
        String secretStore,
        @Nullable String missingStore) {

    ComponentDefinition {
        Set<String> fromSecrets = secrets.stream()
                .map(MetadataItem.SecretKeyRef::name)
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        fields = fields.stream()
                .map(field -> isAmong(field, fromSecrets) ? field.asSensitive() : field)
                .toList();
        values = Map.copyOf(values);
        secrets = List.copyOf(secrets);
    }

    boolean needsSecrets() {
        return !secrets.isEmpty();
    }

    /** The same without its references to secrets. It keeps {@link #missingStore}. */
    ComponentDefinition withoutSecrets() {
        return new ComponentDefinition(manifest, factory, fields, values, List.of(), "", missingStore);
    }

    boolean isSecretStore() {
        return manifest.isSecretStore();
    }

    /** Whether this is a state store that says that it is the one for actors. */
    boolean isActorStore() {
        return ComponentTexts.category(manifest.type()).equals("state")
                && values.entrySet().stream()
                        .anyMatch(item -> item.getKey().equalsIgnoreCase("actorStateStore")
                                && ComponentMetadata.isTrue(item.getValue()));
    }

    String displayName() {
        return manifest.displayName();
    }

    /** The fields that do not come from secrets. */
    List<MetadataField> fieldsWithoutSecrets() {
        Set<String> fromSecrets = secrets.stream()
                .map(MetadataItem.SecretKeyRef::name)
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        return fields.stream().filter(field -> !isAmong(field, fromSecrets)).toList();
    }

    static boolean isAmong(MetadataField field, Set<String> names) {
        return names.contains(field.name()) || field.aliases().stream().anyMatch(names::contains);
    }

    /**
     * Creates the component.
     *
     * @throws InvalidComponentException if its metadata are invalid, or if the application does not have its libraries
     */
    Component create(ComponentContext context) {
        try {
            return factory.create(context);
        } catch (NoClassDefFoundError missing) {
            throw new InvalidComponentException(
                    "the class " + missing.getMessage() + " is not on the class path (expected: the library of '"
                            + manifest.type() + "' among the dependencies; inlay-spring-boot-starter has all of them)");
        }
    }

    /** The metadata without the secrets. */
    ComponentMetadata provisionalMetadata() {
        return ComponentMetadata.of(fieldsWithoutSecrets(), values);
    }

    /**
     * The complete metadata.
     *
     * @throws InvalidComponentException if the value of a secret is not valid for its field
     */
    ComponentMetadata metadata(Map<String, String> secretValues) {
        Map<String, String> all = new HashMap<>(values);
        secretValues.forEach((field, value) -> {
            // As in Dapr, an empty secret does not replace the value beside its reference.
            if (!value.isEmpty() || !values.containsKey(field)) {
                all.keySet().removeIf(field::equalsIgnoreCase);
                all.put(field, value);
            }
        });
        return ComponentMetadata.of(fields, all);
    }
}
