package dev.inlay.internal.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parameters of a method as {@link Shape.Fields}. Without {@code -parameters}, the compiler keeps no names, and positions stand for them. */
final class Parameters {

    private Parameters() {}

    /** No identifier begins with a digit. */
    static String positionName(int index) {
        return Integer.toString(index + 1);
    }

    /** Whether the arguments of a call can be bound by their names. */
    static boolean haveNames(Shape.Fields written, Shape.Fields reader) {
        return haveNames(written) && haveNames(reader);
    }

    private static boolean haveNames(Shape.Fields parameters) {
        return parameters.fields().isEmpty()
                || !parameters.fields().get(0).name().equals(positionName(0));
    }

    /** The written parameters, each with the name that the reader has in its position. */
    static Shape.Fields byPosition(Shape.Fields written, Shape.Fields reader) {
        List<Shape.Field> fields = new ArrayList<>();
        Set<String> taken = Set.copyOf(reader.names());
        for (int i = 0; i < written.fields().size(); i++) {
            Shape.Field field = written.fields().get(i);
            String surplus = taken.contains(field.name()) ? positionName(i) : field.name();
            fields.add(Shape.Field.of(
                    i < reader.fields().size() ? reader.fields().get(i).name() : surplus, field.shape()));
        }
        return Shape.Fields.of(fields);
    }

    /** The written parameters as the reader binds them if the call says which version has written it. */
    static Shape.Fields asBound(Shape.Fields written, Shape.Fields reader) {
        return haveNames(written, reader) ? written : byPosition(written, reader);
    }
}
