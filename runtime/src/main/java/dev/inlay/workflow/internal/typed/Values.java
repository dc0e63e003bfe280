package dev.inlay.workflow.internal.typed;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.internal.CodecVariants;
import dev.inlay.codec.internal.CodecVariants.Variant;
import dev.inlay.codec.internal.ValueComparison;
import dev.inlay.workflow.internal.core.AppIds;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The codec of workflows. It reads each value back before that is stored. A value is written as the application's mapper writes it, and gets the
 * additions of {@link Variant#EXTENDED} only if it would not arrive without them. Thread-safe.
 */
public final class Values implements JsonCodec {

    private static final Set<Type> SCALARS =
            Set.of(String.class, int.class, Integer.class, long.class, Long.class, boolean.class, Boolean.class);
    private static final String UNREADABLE = " cannot be read from its JSON";

    private final JsonCodec plain;
    private final JsonCodec exact;
    private final JsonCodec extended;
    private final String appId;
    private final boolean isStrict;
    private final Set<Type> reported = ConcurrentHashMap.newKeySet();

    /** @param isStrict whether a value that does not arrive as it was sent is refused; otherwise its type is logged once */
    Values(JsonCodec application, String appId, boolean isStrict) {
        this.plain = CodecVariants.of(application, Variant.PLAIN);
        this.exact = CodecVariants.of(application, Variant.EXACT);
        this.extended = CodecVariants.of(application, Variant.EXTENDED);
        this.appId = appId;
        this.isStrict = isStrict;
    }

    /** Refuses a value that would not arrive as it was sent. */
    public static JsonCodec strict(JsonCodec application) {
        return new Values(application, "", true);
    }

    /** Whether all variants convert the type alike, and without a loss. */
    static boolean isScalar(Type type) {
        return SCALARS.contains(type);
    }

    boolean isStrict() {
        return isStrict;
    }

    boolean isOwn(String receiver) {
        return AppIds.isOwn(receiver, appId);
    }

    /** Writes for an application. The language and the types of another one are unknown, so it gets no additions and no check. */
    JsonCodec to(String receiver) {
        return isOwn(receiver) ? this : plain;
    }

    /** The application's mapper as it is. */
    JsonCodec plain() {
        return plain;
    }

    /** Nothing can be checked without the type that the value will be read as. */
    @Override
    public byte[] encode(@Nullable Object value) {
        return extended.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return encode(value, type, true);
    }

    byte[] encode(@Nullable Object value, Type type, boolean mayRefuse) {
        byte[] json = plain.encode(value, type);
        // The arguments of continueAsNew may have other classes than the parameters, and are converted on purpose.
        if (value == null || isScalar(type) || (type instanceof Class<?> declared && !declared.isInstance(value))) {
            return json;
        }
        String loss = loss(value, json, type);
        return loss == null ? json : extend(value, type, json, loss, mayRefuse);
    }

    private byte[] extend(Object value, Type type, byte[] json, String loss, boolean mayRefuse) {
        byte[] longer = withAdditions(value, type, json);
        String remaining = loss(value, longer, type);
        if (remaining == null) {
            return longer;
        }
        // An iterator is empty when it is written again.
        boolean isBetter = !UNREADABLE.equals(remaining) && !remaining.equals(loss) && longer.length > json.length;
        report(type, isBetter ? remaining : loss, mayRefuse);
        return isBetter ? longer : json;
    }

    /** Only warns of what the additions would have kept. */
    byte[] encodePlainlyIfReadable(@Nullable Object value, Type type) {
        byte[] json = plain.encode(value, type);
        String loss = value == null || isScalar(type) ? null : loss(value, json, type);
        if (value != null && UNREADABLE.equals(loss)) {
            return extend(value, type, json, UNREADABLE, false);
        } else if (loss != null) {
            report(type, loss, false);
        }
        return json;
    }

    private byte[] withAdditions(Object value, Type type, byte[] without) {
        try {
            return extended.encode(value, type);
        } catch (CodecException writableOnlyOnce) {
            return without;
        }
    }

    private @Nullable String loss(Object value, byte[] json, Type type) {
        try {
            return ValueComparison.loss(value, exact.decode(json, type), plain);
        } catch (RuntimeException e) {
            // Its message may quote the value.
            return UNREADABLE;
        }
    }

    private void report(Type type, String loss, boolean mayRefuse) {
        String problem = type.getTypeName() + loss
                + " (cure: use records and java.time, and declare the exact types instead of Object or a superclass; mark a field that need not arrive with @JsonIgnore)";
        if (isStrict && mayRefuse) {
            throw new CodecException(problem, new IllegalArgumentException("inlay.workflows.strict refuses the value"));
        } else if (reported.add(type)) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .warn(
                            "A value of a workflow does not arrive as it was sent, which inlay.workflows.strict=true prevents: {}",
                            problem);
        }
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return (isScalar(type) ? plain : exact).decode(json, type);
    }
}
