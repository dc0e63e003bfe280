package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageBody;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.ImmediateEventExecutor;
import org.junit.jupiter.api.Test;

class InboundBodyTests implements InboundBody.Source {

    private final InboundBody body = new InboundBody(ImmediateEventExecutor.INSTANCE, this);

    @Override
    public void onDemand(InboundBody read) {}

    @Override
    public void onCancel(InboundBody discarded) {}

    /** Each waiting chunk is a few objects, which are a hundred times as large as its byte. */
    @Test
    void chunksOfOneByteFillTheWindowByTheirMemory() {
        MessageBody stream = body.take(-1);
        int chunks = 0;
        for (; !body.isFull(); chunks++) {
            body.add(Unpooled.wrappedBuffer(new byte[1]));
        }

        assertThat(chunks).isBetween(1, InboundBody.WINDOW / 64);
        assertThat(stream.stream().take(chunks).count().block()).isEqualTo(chunks);
    }
}
