package dev.inlay.internal.network.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the handler of a call the first bytes of a request that gRPC refuses for its size. gRPC itself only cancels the call. It is a
 * handler of each connection of a server, and does nothing until it is {@linkplain #enable enabled}.
 */
public final class OversizedRequests extends ChannelInboundHandlerAdapter {

    /** gRPC's flag for compression, and the size of the message. */
    private static final int HEADER = 5;

    private static final int MAX_BEGINNING = 2 << 10;

    /** The connection whose new call is being started. gRPC does that on its event loop, because the servers have a direct executor. */
    private static final ThreadLocal<@Nullable Frames> STARTING = new ThreadLocal<>();

    private static volatile boolean isEnabled;

    private record Watcher(int maxSize, BiConsumer<byte[], Long> onRefusal) {}

    /** Applies to all connections, from their next read on. */
    public static void enable() {
        isEnabled = true;
    }

    /**
     * To be called while a call is started. A request that is compressed is not shown.
     *
     * @param onRefusal gets the beginning and the size of the request, on the event loop
     */
    public static void watch(int maxSize, BiConsumer<byte[], Long> onRefusal) {
        Frames frames = STARTING.get();
        if (frames != null) {
            frames.watcher = new Watcher(maxSize, onRefusal);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        Http2ConnectionHandler http2 = isEnabled ? context.pipeline().get(Http2ConnectionHandler.class) : null;
        if (http2 != null) {
            Frames.addTo(http2);
            context.pipeline().remove(this);
        }
        context.fireChannelRead(bytes);
    }

    private static final class Frames extends Http2FrameListenerDecorator {

        private final Http2Connection connection;
        private final Http2Connection.PropertyKey key;
        private @Nullable Watcher watcher;

        private Frames(Http2ConnectionHandler http2) {
            super(http2.decoder().frameListener());
            this.connection = http2.connection();
            this.key = connection.newKey();
        }

        static void addTo(Http2ConnectionHandler http2) {
            http2.decoder().frameListener(new Frames(http2));
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast)
                throws Http2Exception {
            watcher = null;
            STARTING.set(this);
            try {
                super.onHeadersRead(context, id, headers, dependency, weight, isExclusive, padding, isLast);
            } finally {
                STARTING.remove();
            }
            Http2Stream stream = connection.stream(id);
            if (watcher != null && stream != null) {
                stream.setProperty(key, watcher);
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast)
                throws Http2Exception {
            Http2Stream stream = connection.stream(id);
            Watcher waiting = stream == null ? null : stream.removeProperty(key);
            int start = data.readerIndex();
            if (waiting != null && data.readableBytes() > HEADER && data.getByte(start) == 0) {
                long size = data.getUnsignedInt(start + 1);
                if (size > waiting.maxSize()) {
                    int length = Math.min(data.readableBytes() - HEADER, MAX_BEGINNING);
                    waiting.onRefusal().accept(ByteBufUtil.getBytes(data, start + HEADER, length), size);
                }
            }
            return super.onDataRead(context, id, data, padding, isLast);
        }
    }
}
