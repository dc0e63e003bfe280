package dev.inlay.internal.json;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.time.FatalErrorException;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A codec that throws nothing that Reactor takes for fatal, although serializers are code of the application. Such an error does not
 * become a {@link CodecException}: the data may well be valid, and an event must not be discarded for a missing class.
 */
public final class GuardedCodec implements JsonCodec {

    private static final int MAX_CAUSES = 8;

    private final JsonCodec codec;

    public GuardedCodec(JsonCodec codec) {
        this.codec = codec;
    }

    /** The codec that this one calls. */
    public JsonCodec unguarded() {
        return codec;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return guarded(() -> codec.encode(value));
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return guarded(() -> codec.encode(value, type));
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return this.<@Nullable T>guarded(() -> codec.decode(json, type));
    }

    private <T extends @Nullable Object> T guarded(Supplier<T> conversion) {
        try {
            return conversion.get();
        } catch (VirtualMachineError | LinkageError e) {
            throw new FatalErrorException(e);
        } catch (CodecException e) {
            // Jackson wraps what some of its calls throw.
            throw Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .limit(MAX_CAUSES)
                    .filter(LinkageError.class::isInstance)
                    .findFirst()
                    .<RuntimeException>map(FatalErrorException::new)
                    .orElse(e);
        }
    }
}
