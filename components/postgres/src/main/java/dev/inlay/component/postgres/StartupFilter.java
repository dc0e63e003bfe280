package dev.inlay.component.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import java.nio.charset.StandardCharsets;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpResources;

/**
 * Removes {@code extra_float_digits} from the startup message. The driver always sends it, PgBouncer refuses it by default, and since
 * PostgreSQL 12 numbers are exact without it.
 */
final class StartupFilter extends ChannelOutboundHandlerAdapter {

    /** The driver's usual event loops. They create the channels, which is the only access to these that the driver offers. */
    static final LoopResources LOOPS = new LoopResources() {
        @Override
        public EventLoopGroup onServer(boolean useNative) {
            return TcpResources.get().onServer(useNative);
        }

        @Override
        public EventLoopGroup onClient(boolean useNative) {
            return TcpResources.get().onClient(useNative);
        }

        @Override
        public <C extends Channel> C onChannel(Class<C> type, EventLoopGroup group) {
            C channel = LoopResources.super.onChannel(type, group);
            channel.pipeline().addLast(new StartupFilter());
            return channel;
        }
    };

    private static final int PROTOCOL_MAJOR = 3;
    private static final int HEADER_BYTES = 8;
    private static final byte[] PARAMETER =
            String.join("\0", "", "extra_float_digits", "2", "").getBytes(StandardCharsets.US_ASCII);

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        // A request for TLS may come first.
        if (message instanceof ByteBuf bytes
                && bytes.readableBytes() > HEADER_BYTES
                && bytes.getShort(bytes.readerIndex() + Integer.BYTES) == PROTOCOL_MAJOR) {
            var unused = context.write(withoutParameter(bytes), promise);
            context.pipeline().remove(this);
        } else {
            var unused = context.write(message, promise);
        }
    }

    private static ByteBuf withoutParameter(ByteBuf startup) {
        int found = ByteBufUtil.indexOf(Unpooled.wrappedBuffer(PARAMETER), startup);
        if (found < 0) {
            return startup;
        }
        // The first zero ends the value before.
        byte[] rest = ByteBufUtil.getBytes(
                startup, found + PARAMETER.length, startup.writerIndex() - found - PARAMETER.length);
        startup.writerIndex(found + 1).writeBytes(rest);
        return startup.setInt(startup.readerIndex(), startup.readableBytes());
    }
}
