package dev.inlay.internal.component;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.support.ComponentTexts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Metadata fields that all components of a category accept, whatever their type. Building blocks read them.
 *
 * @param byCategory the fields by category; as {@code keyPrefix} of {@code state}
 */
record CategoryFields(Map<String, List<MetadataField>> byCategory) {

    /** The fields of a factory's type, and those of its category that the factory does not declare itself. */
    List<MetadataField> of(ComponentFactory factory) {
        List<MetadataField> fields = new ArrayList<>(factory.fields());
        Set<String> declared = new HashSet<>();
        fields.forEach(field -> declared.add(field.name().toLowerCase(Locale.ROOT)));
        byCategory.getOrDefault(ComponentTexts.category(factory.type()), List.of()).stream()
                .filter(field -> !declared.contains(field.name().toLowerCase(Locale.ROOT)))
                .forEach(fields::add);
        return fields;
    }
}
