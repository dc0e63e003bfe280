package dev.inlay.component.postgres.internal;

import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.stream.Stream;

/** Creates {@code bindings.postgresql}: an output binding that executes SQL. */
public final class PostgresBindingFactory implements ComponentFactory {

    private static final int MAX_RESULT_BYTES = 64 << 20;

    @Override
    public String type() {
        return "bindings.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(
                        PostgresMetadata.fields().stream(),
                        Stream.of(MetadataField.number("maxResultBytes").withDefault(String.valueOf(MAX_RESULT_BYTES))))
                .toList();
    }

    @Override
    public OutputBinding create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        int maxResultBytes = metadata.number("maxResultBytes", MAX_RESULT_BYTES);
        if (maxResultBytes < 1) {
            throw new InvalidComponentException(
                    "metadata field 'maxResultBytes' is " + maxResultBytes + " (expected: a positive number)");
        }
        // The driver reads the results of a script as a whole, also those that nobody wants.
        long maxBuffer = Runtime.getRuntime().maxMemory() / 6;
        Server server = PostgresMetadata.of(metadata).exclusiveServer(maxBuffer, context.time());
        return new PostgresBinding(server, maxResultBytes, context.time());
    }
}
