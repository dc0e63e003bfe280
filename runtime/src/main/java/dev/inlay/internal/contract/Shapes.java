package dev.inlay.internal.contract;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.SealedTypes;
import dev.inlay.internal.json.Supertypes;
import dev.inlay.internal.json.TypeOutline;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the {@link Shape} of a type from the application's mapper. Thread-safe. */
final class Shapes {

    private static final Logger LOG = LoggerFactory.getLogger(Contracts.class);

    /** Classes that refer to each other, as entities do, have exponentially many paths. Each level is cut off as a whole, to keep shapes stable. */
    private static final int MAX_NODES = 500;

    private static final int MAX_DEPTH = 12;

    private final JsonCodec codec;
    private final Map<Type, TypeOutline> outlines = new ConcurrentHashMap<>();
    private final Map<Class<?>, Shape> enums = new ConcurrentHashMap<>();

    Shapes(JsonCodec codec) {
        this.codec = codec;
    }

    Shape of(Type type) {
        return of(type, Shape.ANY);
    }

    private Shape of(Type type, Shape cutOff) {
        for (int depth = MAX_DEPTH; ; depth--) {
            Walk walk = new Walk(cutOff, false);
            Shape shape = walk.of(type, depth);
            if (walk.nodes <= MAX_NODES || depth == 1) {
                return shape;
            }
        }
    }

    /** Repeats a type that contains itself down to the greatest depth, unless the shape gets too large. Has {@link Shape#CUT_OFF} where it ends early. */
    Shape unrolled(Type type) {
        Walk walk = new Walk(Shape.CUT_OFF, true);
        Shape shape = walk.of(type, MAX_DEPTH);
        return walk.nodes <= MAX_NODES ? shape : of(type, Shape.CUT_OFF);
    }

    /** Has no limit, but only the parts that these values have. So it is as deep as they are. */
    Shape along(Type type, List<@Nullable Object> values) {
        if (values.isEmpty()) {
            return Shape.ANY;
        }
        return of(outlines.computeIfAbsent(type, this::outline), (part, places) -> {
            List<@Nullable Object> below = new ArrayList<>();
            places.forEach(place -> values.forEach(value -> below.addAll(place.select(value))));
            return along(part, below);
        });
    }

    static List<String> aliasesOf(AnnotatedElement element) {
        JsonAlias alias = element.getAnnotation(JsonAlias.class);
        return alias == null ? List.of() : List.of(alias.value());
    }

    private final class Walk {

        private final Set<TypeOutline> enclosing = new HashSet<>();
        private final Shape cutOff;
        private final boolean unrolls;
        private int nodes;

        Walk(Shape cutOff, boolean unrolls) {
            this.cutOff = cutOff;
            this.unrolls = unrolls;
        }

        Shape of(Type type, int depth) {
            TypeOutline outline = outlines.computeIfAbsent(type, Shapes.this::outline);
            if (++nodes > MAX_NODES || depth < 0 || (!enclosing.add(outline) && !unrolls)) {
                return cutOff;
            }
            Shape shape = Shapes.this.of(outline, (part, _) -> of(part, depth - 1));
            enclosing.remove(outline);
            return shape;
        }
    }

    /** The shape of a type within another. */
    private interface Parts {

        /** @param places where its values are, from the enclosing value */
        Shape of(Type type, List<ValuePath> places);
    }

    private Shape of(TypeOutline outline, Parts parts) {
        return switch (outline) {
            case TypeOutline.Reference reference -> parts.of(reference.content(), List.of(ValuePath.ROOT));
            case TypeOutline.Elements list -> new Shape.ListOf(parts.of(list.element(), at(ValuePath.Each.ELEMENT)));
            case TypeOutline.Entries map ->
                new Shape.MapOf(
                        parts.of(map.key(), at(ValuePath.Each.KEY)), parts.of(map.value(), at(ValuePath.Each.VALUE)));
            case TypeOutline.Bean bean -> fields(bean, parts);
            case TypeOutline.Subtypes choice -> {
                Map<String, Shape> subtypes = new TreeMap<>();
                choice.byName()
                        .forEach((name, subtype) -> subtypes.put(
                                name, parts.of(subtype, at(new ValuePath.Subtype(choice.property(), name)))));
                yield subtypes.isEmpty() ? Shape.ANY : new Shape.Choice(choice.property(), subtypes);
            }
            case TypeOutline.Leaf leaf -> leaf(leaf.type());
        };
    }

    private static List<ValuePath> at(ValuePath.Step step) {
        return List.of(ValuePath.ROOT.then(step));
    }

    private static Shape fields(TypeOutline.Bean bean, Parts parts) {
        List<Shape.Field> fields = new ArrayList<>();
        for (TypeOutline.Property property : bean.properties()) {
            List<ValuePath> places = new ArrayList<>();
            places.add(ValuePath.ROOT.then(property.name()));
            property.aliases().forEach(alias -> places.add(ValuePath.ROOT.then(alias)));
            fields.add(new Shape.Field(
                    property.name(),
                    property.aliases().stream().sorted().toList(),
                    parts.of(property.type(), places),
                    property.isRequired()));
        }
        fields.sort(Comparator.comparing(Shape.Field::name));
        return new Shape.Fields(
                List.copyOf(fields), Set.copyOf(bean.ignored()), bean.rejectsUnknown(), bean.converts());
    }

    private TypeOutline outline(Type type) {
        TypeOutline outline;
        try {
            outline = CodecVariants.outline(codec, type);
        } catch (IncompatibleClassChangeError mismatch) {
            // The mapper may still read the type, so nothing else would tell the application.
            LOG.warn(
                    "Changes of {} are not checked, so stored work can run without the value of a renamed field. A class does not fit"
                            + " the version of a library, probably Jackson: {}",
                    type.getTypeName(),
                    mismatch.toString());
            return TypeOutline.UNKNOWN;
        } catch (RuntimeException | LinkageError unreadable) {
            // The application gets that failure when it uses the type, which it may never do.
            return TypeOutline.UNKNOWN;
        }
        if (outline instanceof TypeOutline.Leaf leaf
                && leaf.type().isSealed()
                && !leaf.type().isEnum()
                && !Supertypes.isOfJdk(leaf.type())
                && Modifier.isAbstract(leaf.type().getModifiers())) {
            return new TypeOutline.Subtypes(SealedTypes.PROPERTY, SealedTypes.byName(leaf.type()));
        }
        return outline;
    }

    private Shape leaf(Class<?> type) {
        if (type.isEnum() && !Supertypes.isOfJdk(type)) {
            return enums.computeIfAbsent(type, this::constants);
        }
        return type.isPrimitive() || (Supertypes.isOfJdk(type) && type != Object.class)
                ? new Shape.Scalar(type.getSimpleName())
                : Shape.ANY;
    }

    private Shape constants(Class<?> type) {
        Map<String, List<String>> aliases = new TreeMap<>();
        try {
            for (Object constant : type.getEnumConstants()) {
                Object written = StoredJson.parse(codec.encode(constant, type));
                if (written == null || !StoredJson.isScalar(written)) {
                    return Shape.ANY;
                }
                aliases.put(written.toString(), aliasesOf(type.getField(((Enum<?>) constant).name())));
            }
        } catch (CodecException | NoSuchFieldException | LinkageError unwritable) {
            return Shape.ANY;
        }
        return new Shape.Constants(aliases);
    }
}
