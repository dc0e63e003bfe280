package dev.inlay.internal.contract;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypedValue;
import dev.inlay.internal.json.CheckedCodec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and replaces the values of state, whose types only the calls name. Their writers may be unknown, so each value shows the shape of its
 * writer, which is then judged as a version of a contract is. Thread-safe.
 */
public final class StateValues {

    /** The types in an application's code are far fewer. */
    private static final int MAX_TYPES = 10_000;

    private record Reader(Type type, ContractEntry entry, ReaderShape known) {

        static Reader of(Type type, Shape shape) {
            return new Reader(
                    type,
                    new ContractEntry(WorkKind.STATE, type.getTypeName(), List.of(), Shape.Fields.NONE, shape),
                    new ReaderShape(shape));
        }
    }

    private final JsonCodec codec;
    private final Shapes shapes;
    private final Map<Type, Reader> readers = new ConcurrentHashMap<>();

    /** Those that have read a value with fields which they lack. Only their saves need to look at the former value. */
    private final Set<Reader> partial = ConcurrentHashMap.newKeySet();

    public StateValues(JsonCodec application) {
        this.codec = CheckedCodec.ofStored(application);
        this.shapes = new Shapes(codec);
    }

    /** @throws CodecException if the value would not be read as it is */
    public byte[] write(@Nullable Object value) {
        return TypedValue.encode(value, codec);
    }

    /** @throws CodecException if the type would get another value than was stored, as after the rename of a field */
    public <T> @Nullable T read(byte[] json, Type type) {
        Reader reader = reader(type);
        if (reader.known().canLose()
                && !StoredJson.isCoveredBy(reader.known(), json)
                && skippedFields(reader, json) != null) {
            partial.add(reader);
        }
        try {
            return codec.decode(json, type);
        } catch (CodecException unreadable) {
            throw withCure(unreadable, reader, json);
        }
    }

    /** A mapper does not know that a field had another type. */
    private static CodecException withCure(CodecException unreadable, Reader reader, byte[] json) {
        Difference retyped;
        try {
            retyped = reader.known().otherStructure(ValuePath.ROOT, Collections.singletonList(StoredJson.parse(json)));
        } catch (CodecException notJson) {
            return unreadable;
        }
        return retyped == null ? unreadable : misread(reader, retyped, unreadable);
    }

    private Reader reader(Type type) {
        Reader reader = readers.get(type);
        if (reader == null) {
            reader = Reader.of(type, shapes.unrolled(type));
            if (readers.size() < MAX_TYPES) {
                reader = Objects.requireNonNullElse(readers.putIfAbsent(type, reader), reader);
            }
        }
        return reader;
    }

    /** Null if the reader skips nothing. */
    private @Nullable NewerFields skippedFields(Reader reader, byte[] json) {
        if (reader.known().isComplete()) {
            return compare(reader, json);
        }
        Reader deep = Reader.of(
                reader.type(), shapes.along(reader.type(), Collections.singletonList(StoredJson.parse(json))));
        return StoredJson.isCoveredBy(deep.known(), json) ? null : compare(deep, json);
    }

    private @Nullable NewerFields compare(Reader reader, byte[] json) {
        byte[] again = rewritten(json, reader.type());
        Shape written = reader.known()
                .ofWriter(
                        Collections.singletonList(StoredJson.parse(json)),
                        again == null ? List.of() : Collections.singletonList(StoredJson.parse(again)));
        ContractEntry own = reader.entry();
        ContractEntry writer = new ContractEntry(own.kind(), own.name(), List.of(), Shape.Fields.NONE, written);
        VersionReading reading = new VersionReading(List.of(writer, own), ContractSlot.VALUE, true, List.of());
        VersionReading.Misfit misfit = reading.ofKnownFields()
                .check(List.of(json), _ -> again == null ? unwritten(json, reader.type()) : List.of(again));
        if (misfit != null) {
            throw misread(reader, misfit.difference(), stays());
        }
        List<Difference> fields = reading.newerFields();
        return again == null || NewerFields.firstIn(json, fields, 0) == null
                ? null
                : new NewerFields(fields, json, again, field -> {
                    throw refusal(
                            "it is not saved, because " + field.problem()
                                    + " and cannot keep in an element that it has changed or moved",
                            field,
                            stays());
                });
    }

    /** Null if it cannot be read or written. */
    private byte @Nullable [] rewritten(byte[] json, Type type) {
        try {
            return codec.encode(codec.decode(json, type), type);
        } catch (CodecException e) {
            return null;
        }
    }

    /** Throws if the value cannot even be read. */
    private @Nullable List<byte[]> unwritten(byte[] json, Type type) {
        var unused = codec.decode(json, type);
        return null;
    }

    private static CodecException misread(Reader reader, Difference difference, Exception cause) {
        return refusal(
                "it cannot be read as " + reader.entry().name() + ", because " + difference.problem(),
                difference,
                cause);
    }

    private static CodecException refusal(String problem, Difference difference, Exception cause) {
        return new CodecException(problem + " (cure: " + difference.cure() + ")", cause);
    }

    private static Exception stays() {
        return new IllegalStateException("the stored value stays as it is");
    }

    /** Whether the value that this one replaces may have fields which {@link #withSkippedFields} keeps. */
    public boolean mayReplaceSkippedFields(@Nullable Object value) {
        return !partial.isEmpty() && partial.stream().anyMatch(reader -> reads(reader.type(), value));
    }

    private static boolean reads(Type type, @Nullable Object value) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> declared
                && declared.isInstance(value instanceof TypedValue<?> typed ? typed.value() : value);
    }

    /**
     * Adds the fields of the former value that the class of the new one lacks, as a database keeps a column that an update does not name.
     *
     * @param json the new value as {@link #write} has written it
     * @throws CodecException if it is not certain where the fields belong
     */
    public byte[] withSkippedFields(Object value, byte[] json, byte[] former) {
        for (Reader reader : partial) {
            NewerFields skipped = reads(reader.type(), value) ? skippedIfSameType(reader, json, former) : null;
            if (skipped != null) {
                return skipped.in(json).json();
            }
        }
        return json;
    }

    private @Nullable NewerFields skippedIfSameType(Reader reader, byte[] json, byte[] former) {
        try {
            return skippedFields(reader, json) == null ? skippedFields(reader, former) : null;
        } catch (CodecException otherType) {
            // The caller cannot have read the former value with this type, and so replaces it on purpose.
            return null;
        }
    }
}
