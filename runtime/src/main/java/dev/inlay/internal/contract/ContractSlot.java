package dev.inlay.internal.contract;

import dev.inlay.codec.CodecException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The parts of an entry that are stored, and how each is matched with that of another version. */
enum ContractSlot {

    /** Arguments whose call names the version that has written it. */
    NAMED_ARGUMENTS,

    /** Arguments without a stamp. */
    POSITIONAL_ARGUMENTS,

    VALUE;

    /** The writer's shape, with the names that the reader binds. */
    Shape written(ContractEntry writer, ContractEntry reader) {
        return switch (this) {
            case NAMED_ARGUMENTS -> Parameters.asBound(writer.parameters(), reader.parameters());
            case POSITIONAL_ARGUMENTS -> Parameters.byPosition(writer.parameters(), reader.parameters());
            case VALUE -> Objects.requireNonNullElse(writer.value(), Shape.ANY);
        };
    }

    List<Difference> compare(ContractEntry writer, ContractEntry reader) {
        Shape own = this == VALUE ? Objects.requireNonNullElse(reader.value(), Shape.ANY) : reader.parameters();
        return ShapeComparison.compare(written(writer, reader), own, this != VALUE);
    }

    /**
     * Arguments become an object with the names of these parameters.
     *
     * @throws CodecException if a value is not JSON
     */
    @Nullable Object parse(List<byte[]> values, Shape parameters) {
        if (this == VALUE) {
            return StoredJson.parse(values.get(0));
        }
        List<String> names = ((Shape.Fields) parameters).names();
        Map<String, @Nullable Object> arguments = new HashMap<>();
        for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
            if (values.get(i).length > 0) {
                arguments.put(names.get(i), StoredJson.parse(values.get(i)));
            }
        }
        return arguments;
    }
}
