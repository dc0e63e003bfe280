package dev.inlay.component.postgres;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;

/** The metadata field that the names of Inlay's own tables begin with. */
final class TablePrefix {

    static final MetadataField FIELD = MetadataField.string("tablePrefix").withDefault("inlay_");

    private TablePrefix() {}

    /** @throws InvalidComponentException if it is no valid beginning of a name */
    static String of(ComponentMetadata metadata) {
        String prefix = metadata.get("tablePrefix");
        // It becomes a part of statements.
        if (!prefix.matches("(\\w+\\.)?\\w*")) {
            throw new InvalidComponentException("metadata field 'tablePrefix' is '" + prefix
                    + "' (expected: letters, digits and underscores, and before them a schema, as shop.inlay_)");
        }
        return prefix;
    }
}
