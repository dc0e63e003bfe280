package dev.inlay.component.mqtt.internal;

import com.hivemq.client.internal.mqtt.MqttClientConnectionConfig;
import com.hivemq.client.internal.mqtt.codec.decoder.MqttDecoder;
import com.hivemq.client.internal.mqtt.message.ping.MqttPingResp;
import com.hivemq.client.mqtt.mqtt3.Mqtt3Client;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.RejectedExecutionException;

/**
 * Back-pressure for HiveMQ's client, which would read up to 65535 messages of any size. Its API has none, so this class uses internal
 * ones. Thread-safe.
 */
final class ClientChannel {

    private final Channel channel;
    private volatile boolean isReading = true;

    /** @param client one that is connected */
    ClientChannel(Mqtt3Client client) {
        this.channel = ((MqttClientConnectionConfig)
                        client.getConfig().getConnectionConfig().orElseThrow())
                .getChannel();
    }

    /** While the socket is not read, TCP makes the server wait. Its replies wait, too. */
    void setReading(boolean reads) {
        isReading = reads;
        // From another thread, a pause could take effect after the next resumption.
        onEventLoop(() -> channel.config().setAutoRead(isReading));
    }

    /** The client would give up a connection on which its pings get no reply. */
    void keepAliveIfPaused() {
        onEventLoop(() -> {
            ChannelHandlerContext decoder = channel.pipeline().context(MqttDecoder.NAME);
            if (!isReading && decoder != null) {
                decoder.fireChannelRead(MqttPingResp.INSTANCE);
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    void close() {
        onEventLoop(channel::close);
    }

    private void onEventLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return;
        }
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException connectionHasEnded) {
            // There is nothing left to do.
        }
    }
}
