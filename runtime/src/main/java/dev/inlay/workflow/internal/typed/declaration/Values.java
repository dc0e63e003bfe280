package dev.inlay.workflow.internal.typed.declaration;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.internal.CodecVariants;
import dev.inlay.codec.internal.CodecVariants.Variant;
import dev.inlay.codec.internal.NeutralJson;
import dev.inlay.codec.internal.ValueComparison;
import dev.inlay.workflow.internal.core.AppIds;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The codec of workflows. It reads each value back before that is stored. A value is written as the application's mapper writes it, and gets the
 * additions of {@link Variant#EXTENDED} only if it would not arrive without them. If the application's settings still lose something,
 * {@link Variant#NEUTRAL} writes it. Thread-safe.
 */
public final class Values implements JsonCodec {

    private static final Set<Type> SCALARS =
            Set.of(String.class, int.class, Integer.class, long.class, Long.class, boolean.class, Boolean.class);
    private static final String UNREADABLE = " cannot be read from its JSON";

    /** Settings that trim or escape texts, round numbers or wrap the root change one of these. */
    private static final Map<Type, Object> SAMPLES =
            Map.of(String.class, " <a> ", long.class, Long.MAX_VALUE, double.class, Math.PI, boolean.class, true);

    /** What a value is to those who write and read it. */
    public enum Use {
        /** Nothing has happened yet, so it can be refused. */
        ARGUMENT,
        /** The result of work that is done, or a value that is stored already. A refusal would come too late. */
        FACT,
        /** The result of a run, whose callers in any language may rely on the format of the mapper. */
        OUTPUT
    }

    /** @param loss null if the value arrives as it was sent */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Draft(byte[] json, @Nullable String loss) {

        boolean isReadable() {
            return !UNREADABLE.equals(loss);
        }
    }

    private final JsonCodec plain;
    private final JsonCodec exact;
    private final JsonCodec extended;
    private final JsonCodec ofFacts = new OfFacts();
    private final String appId;
    private final Set<Type> reported = ConcurrentHashMap.newKeySet();

    // Both are found on first use, to keep them out of the start. Two threads may each do that.
    private volatile @Nullable JsonCodec neutral;
    private volatile @Nullable Boolean keepsScalars;

    public Values(JsonCodec application, String appId) {
        this.plain = CodecVariants.of(application, Variant.PLAIN);
        this.exact = CodecVariants.of(application, Variant.EXACT);
        this.extended = CodecVariants.of(application, Variant.EXTENDED);
        this.appId = appId;
    }

    /** For the arguments of tasks, which go to no other application. */
    public static JsonCodec ofTasks(JsonCodec application) {
        return new Values(application, "");
    }

    /** Whether all variants read the type alike. */
    public static boolean isScalar(Type type) {
        return SCALARS.contains(type);
    }

    public boolean isOwn(String receiver) {
        return AppIds.isOwn(receiver, appId);
    }

    /** Writes the results of activities. The language and the types of another application are unknown, so it gets no additions and no check. */
    public JsonCodec resultsTo(String receiver) {
        return isOwn(receiver) ? ofFacts : plain;
    }

    /** The application's mapper as it is. */
    public JsonCodec plain() {
        return plain;
    }

    /** Nothing can be checked without the type that the value will be read as. */
    @Override
    public byte[] encode(@Nullable Object value) {
        return extended.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return encode(value, type, Use.ARGUMENT);
    }

    public byte[] encode(@Nullable Object value, Type type, Use use) {
        boolean isSimple = value == null || isScalar(type) || (type instanceof Class<?> raw && raw.isPrimitive());
        if (isSimple && keepsScalars()) {
            return plain.encode(value, type);
        } else if (value == null) {
            return "null".getBytes(StandardCharsets.UTF_8);
        } else if (type instanceof Class<?> declared && !boxed(declared).isInstance(value)) {
            // The arguments of continueAsNew may have other classes than the parameters, and are converted on purpose.
            return plain.encode(value, type);
        }
        // Earlier releases have accepted each scalar, and must still be able to read it.
        boolean mustArrive = !isSimple;
        Draft best = best(value, type, use, mustArrive);
        if (best.loss() != null) {
            report(type, best.loss(), mustArrive && use == Use.ARGUMENT);
        }
        return best.json();
    }

    private static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** Earlier releases cannot read the neutral form, so only a value gets it that they would have refused, or failed to convert. */
    private Draft best(Object value, Type type, Use use, boolean mustArrive) {
        byte[] json;
        try {
            json = plain.encode(value, type);
        } catch (CodecException unwritable) {
            Draft marked = neutralForm(value, type);
            if (marked == null) {
                throw unwritable;
            }
            return marked;
        }
        Draft draft = new Draft(json, loss(value, json, type, exact));
        if (draft.loss() != null) {
            draft = withAdditions(value, type, draft);
        }
        if (draft.loss() == null || use == Use.OUTPUT || (draft.isReadable() && !mustArrive)) {
            return draft;
        }
        Draft marked = neutralForm(value, type);
        return marked != null && (marked.loss() == null || !draft.isReadable()) ? marked : draft;
    }

    private Draft withAdditions(Object value, Type type, Draft without) {
        byte[] json;
        try {
            json = extended.encode(value, type);
        } catch (CodecException writableOnlyOnce) {
            return without;
        }
        Draft with = new Draft(json, loss(value, json, type, exact));
        // An iterator is empty when it is written again.
        boolean isBetter = with.isReadable()
                && !Objects.equals(with.loss(), without.loss())
                && json.length > without.json().length;
        return with.loss() == null || isBetter ? with : without;
    }

    /** Null if it cannot be written or read, or if the mapper would take the mark for a value, as it does for {@code Object}. */
    private @Nullable Draft neutralForm(Object value, Type type) {
        byte[] json;
        try {
            json = neutral().encode(value, type);
        } catch (CodecException unwritable) {
            return null;
        }
        Draft marked = new Draft(NeutralJson.mark(json), loss(value, json, type, neutral()));
        return marked.isReadable() && UNREADABLE.equals(loss(value, marked.json(), type, exact)) ? marked : null;
    }

    private JsonCodec neutral() {
        JsonCodec codec = neutral;
        if (codec == null) {
            codec = CodecVariants.of(plain, Variant.NEUTRAL);
            neutral = codec;
        }
        return codec;
    }

    /** Whether scalars and null need no check, as with nearly every mapper. */
    private boolean keepsScalars() {
        Boolean keeps = keepsScalars;
        if (keeps == null) {
            keeps = keeps(null, String.class)
                    && SAMPLES.entrySet().stream().allMatch(each -> keeps(each.getValue(), each.getKey()));
            keepsScalars = keeps;
        }
        return keeps;
    }

    private boolean keeps(@Nullable Object sample, Type type) {
        try {
            return Objects.equals(sample, plain.decode(plain.encode(sample, type), type));
        } catch (RuntimeException e) {
            return false;
        }
    }

    private @Nullable String loss(Object value, byte[] json, Type type, JsonCodec reader) {
        try {
            return ValueComparison.loss(value, reader.decode(json, type), plain);
        } catch (RuntimeException e) {
            // Its message may quote the value.
            return UNREADABLE;
        }
    }

    private void report(Type type, String loss, boolean refuses) {
        String problem = type.getTypeName() + loss
                + " (cure: use records and java.time, and declare the exact types instead of Object or a superclass; mark a field that need not arrive with @JsonIgnore)";
        if (refuses) {
            throw new CodecException(
                    problem, new IllegalArgumentException("the value would not arrive as it was sent"));
        } else if (reported.add(type)) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .warn("A value of a workflow or task is stored, but does not arrive as it was sent: {}", problem);
        }
    }

    /** For a caller, which may ask for a type that takes any JSON, and so would get the mark of the neutral form. */
    public <T> @Nullable T decodeOutput(byte[] json, Type type) {
        byte[] value = NeutralJson.valueOf(json);
        return value == null ? decode(json, type) : neutral().decode(value, type);
    }

    /** The mapper comes first, so that data which only looks like the neutral form stays what it is. */
    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        try {
            return (isScalar(type) ? plain : exact).decode(json, type);
        } catch (RuntimeException e) {
            byte[] value = NeutralJson.valueOf(json);
            if (value == null) {
                throw e;
            }
            return neutral().decode(value, type);
        }
    }

    private final class OfFacts implements JsonCodec {

        @Override
        public byte[] encode(@Nullable Object value) {
            return Values.this.encode(value);
        }

        @Override
        public byte[] encode(@Nullable Object value, Type type) {
            return Values.this.encode(value, type, Use.FACT);
        }

        @Override
        public <T> @Nullable T decode(byte[] json, Type type) {
            return Values.this.decode(json, type);
        }
    }
}
