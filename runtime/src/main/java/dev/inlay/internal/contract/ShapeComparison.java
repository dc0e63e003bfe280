package dev.inlay.internal.contract;

import dev.inlay.internal.contract.Difference.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds what a reader may misread of the values that were written with another shape. Pure. */
final class ShapeComparison {

    /** How a {@link Type#RETYPED} names a map. */
    static final String MAP = "map";

    /** How it names an object whose only field has the former type. */
    static final String WRAPPER = "an object with one field";

    /** Each type of a list holds all values of those before it. */
    private static final List<List<String>> WIDENINGS = List.of(
            List.of("byte", "short", "int", "long", "BigInteger", "BigDecimal"),
            List.of("byte", "short", "int", "double", "BigDecimal"),
            List.of("float", "double", "BigDecimal"));

    private static final Map<String, String> UNBOXED = Map.of(
            "Byte", "byte",
            "Short", "short",
            "Integer", "int",
            "Long", "long",
            "Float", "float",
            "Double", "double",
            "Boolean", "boolean",
            "Character", "char");

    private final List<Difference> found = new ArrayList<>();
    private final boolean areParameters;

    private ShapeComparison(boolean areParameters) {
        this.areParameters = areParameters;
    }

    /** @param areParameters whether the outermost fields are the parameters of a method */
    static List<Difference> compare(Shape written, Shape reader, boolean areParameters) {
        ShapeComparison comparison = new ShapeComparison(areParameters);
        comparison.compare(written, reader, ValuePath.ROOT);
        return List.copyOf(comparison.found);
    }

    private void compare(Shape written, Shape reader, ValuePath path) {
        if (written instanceof Shape.Any || reader instanceof Shape.Any) {
            return;
        } else if (written instanceof Shape.Fields from && reader instanceof Shape.Fields to) {
            compareFields(from, to, path);
        } else if (written instanceof Shape.ListOf from && reader instanceof Shape.ListOf to) {
            compare(from.element(), to.element(), path.then(ValuePath.Each.ELEMENT));
        } else if (written instanceof Shape.MapOf from && reader instanceof Shape.MapOf to) {
            compare(from.key(), to.key(), path.then(ValuePath.Each.KEY));
            compare(from.value(), to.value(), path.then(ValuePath.Each.VALUE));
        } else if (written instanceof Shape.Constants from && reader instanceof Shape.Constants to) {
            Stream.concat(
                            from.aliases().keySet().stream(),
                            from.aliases().values().stream().flatMap(List::stream))
                    .filter(constant -> !to.reads(constant))
                    .forEach(constant -> add(Type.UNKNOWN_CONSTANT, path, constant, List.of()));
        } else if (written instanceof Shape.Choice from
                && reader instanceof Shape.Choice to
                && from.property().equals(to.property())) {
            compareSubtypes(from, to, path);
        } else if (!holds(reader, written)) {
            Difference retyped = retyped(written, reader, path);
            add(retyped.type(), path, retyped.name(), retyped.others());
        }
    }

    static Difference retyped(Shape written, Shape reader, ValuePath path) {
        boolean isWrapped = reader instanceof Shape.Fields to
                && to.fields().size() == 1
                && to.fields().getFirst().shape().equals(written);
        return new Difference(
                Type.RETYPED, path, nameOf(written), List.of(isWrapped ? WRAPPER : nameOf(reader)), false);
    }

    private void compareFields(Shape.Fields written, Shape.Fields reader, ValuePath path) {
        List<Shape.Field> added = new ArrayList<>(reader.fields());
        List<String> removed = new ArrayList<>();
        for (Shape.Field field : written.fields()) {
            Shape.Field target = reader.readerOf(field.name());
            if (target != null) {
                added.remove(target);
                compare(field.shape(), target.shape(), path.then(new ValuePath.Into(field.name(), target.name())));
                // Values from before the alias may still be stored.
                field.aliases().stream()
                        .filter(alias -> reader.readerOf(alias) == null
                                && !reader.ignored().contains(alias))
                        .forEach(alias -> add(Type.RENAMED, path, alias, List.of(target.name())));
            } else if (!reader.ignored().contains(field.name())) {
                removed.add(field.name());
            }
        }
        // Any new field may be the successor: a flag can become an enum, and a number an amount with a currency.
        List<String> successors = added.stream().map(Shape.Field::name).toList();
        Type removal = reader.rejectsUnknown() ? Type.REJECTED : Type.REMOVED;
        removed.forEach(name -> add(successors.isEmpty() ? removal : Type.RENAMED, path, name, successors));
        added.forEach(field -> add(field.isRequired() ? Type.REQUIRED : Type.ADDED, path, field.name(), List.of()));
    }

    private void compareSubtypes(Shape.Choice written, Shape.Choice reader, ValuePath path) {
        written.subtypes().forEach((name, shape) -> {
            ValuePath below = path.then(new ValuePath.Subtype(written.property(), name));
            Shape target = reader.subtypes().get(name);
            if (target == null) {
                add(Type.UNKNOWN_SUBTYPE, below, name, List.of());
            } else {
                compare(shape, target, below);
            }
        });
    }

    private void add(Type type, ValuePath path, String name, List<String> others) {
        int depthOfParameter = type == Type.RETYPED || type == Type.UNKNOWN_CONSTANT ? 1 : 0;
        found.add(new Difference(
                type, path, name, others, areParameters && path.steps().size() == depthOfParameter));
    }

    private static boolean holds(Shape reader, Shape written) {
        if (reader instanceof Shape.Scalar to && written instanceof Shape.Scalar from) {
            return to.type().equals("String") || widens(from.type(), to.type());
        } else if (reader instanceof Shape.Scalar to) {
            return to.type().equals("String") && written instanceof Shape.Constants;
        }
        return reader instanceof Shape.Fields fields && fields.converts();
    }

    private static boolean widens(String from, String to) {
        if (isPrimitive(to) && !isPrimitive(from)) {
            // A null would become a zero.
            return false;
        }
        String source = UNBOXED.getOrDefault(from, from);
        String target = UNBOXED.getOrDefault(to, to);
        return source.equals(target)
                || WIDENINGS.stream()
                        .anyMatch(order -> order.contains(source) && order.indexOf(source) < order.indexOf(target));
    }

    private static boolean isPrimitive(String type) {
        return UNBOXED.containsValue(type);
    }

    private static String nameOf(Shape shape) {
        return switch (shape) {
            case Shape.Scalar scalar -> scalar.type();
            case Shape.Constants _ -> "enum";
            case Shape.Choice choice -> "subtype named in '" + choice.property() + "'";
            case Shape.ListOf _ -> "list";
            case Shape.MapOf _ -> MAP;
            case Shape.Fields _, Shape.Any _ -> "object";
        };
    }
}
