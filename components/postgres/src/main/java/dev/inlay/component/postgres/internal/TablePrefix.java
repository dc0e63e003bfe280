package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.util.List;

/** The metadata field that the names of Inlay's own tables begin with. */
final class TablePrefix {

    static final MetadataField FIELD = MetadataField.string("tablePrefix").withDefault("inlay_");

    private TablePrefix() {}

    /**
     * @param suffixes what follows it in the names of tables and indexes
     * @throws InvalidComponentException if it is no valid beginning of these names
     */
    static String of(ComponentMetadata metadata, String... suffixes) {
        String prefix = metadata.get("tablePrefix");
        // It becomes a part of statements.
        if (!prefix.matches("((?!\\d)\\w+\\.)?(?!\\d)\\w*")) {
            throw new InvalidComponentException(
                    "metadata field 'tablePrefix' is '" + prefix
                            + "' (expected: letters, digits and underscores, no digit first, and before them a schema, as shop.inlay_)");
        }
        Identifiers.checkDistinct("tablePrefix", prefix, List.of(suffixes));
        return prefix;
    }
}
