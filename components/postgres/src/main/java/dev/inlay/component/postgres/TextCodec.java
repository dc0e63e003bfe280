package dev.inlay.component.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.r2dbc.postgresql.client.EncodedParameter;
import io.r2dbc.postgresql.codec.Codec;
import io.r2dbc.postgresql.message.Format;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Sends and receives values of any type as {@link Text}. The driver would give each parameter the type of its Java class. */
final class TextCodec implements Codec<TextCodec.Text> {

    /** Lets the server infer the type from the statement. */
    private static final int UNSPECIFIED = 0;

    /**
     * A value in PostgreSQL's text format.
     *
     * @param type the OID of its type
     */
    record Text(int type, String text) {

        static Text untyped(String text) {
            return new Text(UNSPECIFIED, text);
        }
    }

    @Override
    public boolean canEncode(Object value) {
        return value instanceof Text;
    }

    @Override
    public EncodedParameter encode(Object value) {
        return encode(value, ((Text) value).type());
    }

    @Override
    public EncodedParameter encode(Object value, int dataType) {
        return new EncodedParameter(
                Format.FORMAT_TEXT,
                dataType,
                Mono.fromSupplier(
                        () -> Unpooled.wrappedBuffer(((Text) value).text().getBytes(UTF_8))));
    }

    @Override
    public boolean canEncodeNull(Class<?> type) {
        return type == Text.class;
    }

    @Override
    public EncodedParameter encodeNull() {
        return new EncodedParameter(Format.FORMAT_TEXT, UNSPECIFIED, EncodedParameter.NULL_VALUE);
    }

    @Override
    public boolean canDecode(int dataType, Format format, Class<?> type) {
        return type == Text.class && format == Format.FORMAT_TEXT;
    }

    @Override
    public @Nullable Text decode(@Nullable ByteBuf buffer, int dataType, Format format, Class<? extends Text> type) {
        return buffer == null ? null : new Text(dataType, buffer.toString(UTF_8));
    }
}
