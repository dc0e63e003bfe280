package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DataFrameCopierTests {

    private final List<ByteBuf> kept = new ArrayList<>();

    /** Keeps frames as gRPC does for an incomplete message. */
    private final Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
            .server(true)
            .frameListener(new Http2FrameAdapter() {
                @Override
                public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean end) {
                    kept.add(data.retain());
                    return 0;
                }
            })
            .build();

    private final EmbeddedChannel connection = new EmbeddedChannel(new DataFrameCopier(), http2);

    @AfterEach
    void close() {
        kept.forEach(ByteBuf::release);
        connection.finishAndReleaseAll();
    }

    private boolean keepsTheReadBuffer() throws Http2Exception {
        connection.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
        ByteBuf read = Unpooled.wrappedBuffer(new byte[] {1, 2, 3});
        http2.decoder().frameListener().onDataRead(connection.pipeline().context(http2), 3, read.slice(1, 1), 0, false);
        assertThat(kept).containsExactly(Unpooled.wrappedBuffer(new byte[] {2}));
        return !read.release();
    }

    @Test
    void framesAreNotCopiedWithoutNeed() throws Http2Exception {
        assertThat(keepsTheReadBuffer()).isTrue();
    }

    @Test
    void afterARefusalAFrameDoesNotKeepTheFramesAroundItInMemory() throws Http2Exception {
        Reservation others = MemoryBudget.PROCESS.reservation();
        others.force(MemoryBudget.PROCESS.limit() + 1);
        try {
            assertThatThrownBy(() -> MemoryBudget.PROCESS.reservation().add(1))
                    .isInstanceOf(MemoryLimitException.class);
        } finally {
            others.release();
        }

        assertThat(keepsTheReadBuffer()).isFalse();
    }
}
