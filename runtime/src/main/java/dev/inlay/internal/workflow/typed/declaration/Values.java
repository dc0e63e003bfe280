package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.internal.json.NeutralJson;
import dev.inlay.internal.json.RoundTrips;
import dev.inlay.internal.json.RoundTrips.Draft;
import dev.inlay.internal.workflow.core.EventAppIds;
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
    /** Settings that trim or escape texts, round numbers or wrap the root change one of these. */
    private static final Map<Type, Object> SAMPLES =
            Map.of(String.class, " <a> ", long.class, Long.MAX_VALUE, double.class, Math.PI, boolean.class, true);

    /** What a value is to those who write and read it. */
    public enum Use {
        /** An argument or a result that the application reads again. */
        NEW,
        /** A value that is stored already, or that a run has written before it could be refused. */
        STORED,
        /** The result of a run, whose callers in any language may rely on the format of the mapper. */
        OUTPUT,
        /** As {@link #STORED}, in the format of the mapper. */
        STORED_OUTPUT
    }

    private final RoundTrips trips;
    private final JsonCodec plain;
    private final String appId;
    private final Set<Type> reported = ConcurrentHashMap.newKeySet();

    /** Found on first use, to keep it out of the start. Two threads may each do that. */
    private volatile @Nullable Boolean keepsScalars;

    public Values(JsonCodec application, String appId) {
        this(new RoundTrips(application, Variant.EXACT), appId);
    }

    private Values(RoundTrips trips, String appId) {
        this.trips = trips;
        this.plain = trips.codec(Variant.PLAIN);
        this.appId = appId;
    }

    /** For the arguments of tasks, which go to no other application. */
    public static JsonCodec ofTasks(JsonCodec application) {
        return new Values(new RoundTrips(application, Variant.COMPLETE), "");
    }

    /** Whether all variants read the type alike. */
    public static boolean isScalar(Type type) {
        return SCALARS.contains(type);
    }

    public boolean isOwn(String receiver) {
        return EventAppIds.isOwn(receiver, appId);
    }

    /** Writes the results of activities. The language and the types of another application are unknown, so it gets no additions and no check. */
    public JsonCodec resultsTo(String receiver) {
        return isOwn(receiver) ? this : plain;
    }

    /** The application's mapper as it is. */
    public JsonCodec plain() {
        return plain;
    }

    /** Nothing can be checked without the type that the value will be read as. */
    @Override
    public byte[] encode(@Nullable Object value) {
        return trips.codec(Variant.EXTENDED).encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return encode(value, type, Use.NEW);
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
        String loss = best.loss();
        if (loss == null) {
            return best.json();
        }
        boolean isNew = mustArrive && (use == Use.NEW || use == Use.OUTPUT);
        String inAnyForm = isNew ? lossInAnyForm(value, type) : null;
        // The callers of a run may have classes of their own, and the application's formats are meant for them.
        if (isNew && (use == Use.NEW || inAnyForm != null)) {
            throw RoundTrips.refusal(type, Objects.requireNonNullElse(inAnyForm, loss));
        } else if (reported.add(type)) {
            LoggerFactory.getLogger(Values.class)
                    .warn(
                            "A value of a workflow or task is stored, but does not arrive as it was sent: {}",
                            RoundTrips.problem(type, loss));
        }
        return best.json();
    }

    /** What the value loses whichever settings the mapper has; null if nothing, or if its class cannot be read at all. */
    private @Nullable String lossInAnyForm(Object value, Type type) {
        Draft neutral = trips.inNeutralFormat(value, type, Variant.NEUTRAL_COMPLETE);
        return neutral != null && neutral.isReadable() ? neutral.loss() : null;
    }

    private static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** Earlier releases cannot read the neutral form, so only a value gets it that they would have refused, or failed to convert. */
    private Draft best(Object value, Type type, Use use, boolean mustArrive) {
        Draft draft;
        try {
            draft = trips.inFormatOfMapper(value, type);
        } catch (CodecException unwritable) {
            Draft marked = neutralForm(value, type);
            if (marked == null) {
                throw unwritable;
            }
            return marked;
        }
        if (draft.loss() == null
                || use == Use.OUTPUT
                || use == Use.STORED_OUTPUT
                || (draft.isReadable() && !mustArrive)) {
            return draft;
        }
        Draft marked = neutralForm(value, type);
        return marked != null && (marked.loss() == null || !draft.isReadable()) ? marked : draft;
    }

    /** Null if it cannot be written or read, or if the mapper would take the mark for a value, as it does for {@code Object}. */
    private @Nullable Draft neutralForm(Object value, Type type) {
        Draft draft = trips.inNeutralFormat(value, type, Variant.NEUTRAL);
        if (draft != null && draft.loss() != null) {
            Draft complete = trips.inNeutralFormat(value, type, Variant.NEUTRAL_COMPLETE);
            draft = complete != null && complete.loss() == null ? complete : draft;
        }
        if (draft == null || !draft.isReadable()) {
            return null;
        }
        byte[] marked = NeutralJson.mark(draft.json(), draft.writer());
        return RoundTrips.UNREADABLE.equals(trips.loss(value, marked, type))
                ? new Draft(marked, draft.writer(), draft.loss())
                : null;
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

    /** For a caller, which may ask for a type that takes any JSON, and so would get the mark of the neutral form. */
    public <T> @Nullable T decodeOutput(byte[] json, Type type) {
        byte[] value = NeutralJson.valueOf(json);
        return value == null
                ? trips.codec(isScalar(type) ? Variant.PLAIN : Variant.COMPLETE).decode(json, type)
                : trips.codec(NeutralJson.readerOf(json)).decode(value, type);
    }

    /** The mapper comes first, so that data which only looks like the neutral form stays what it is. */
    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        try {
            return (isScalar(type) ? plain : trips.reader()).decode(json, type);
        } catch (RuntimeException e) {
            byte[] value = NeutralJson.valueOf(json);
            if (value == null) {
                throw e;
            }
            return trips.codec(NeutralJson.readerOf(json)).decode(value, type);
        }
    }
}
