package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt3.message.publish.Mqtt3Publish;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A message that a {@link MqttSession} holds. Its fields belong to the lock of the session. */
final class Received {

    /** For the objects of the client and of the engine. */
    private static final int OVERHEAD = 512;

    final Mqtt3Publish message;
    final long size;

    /** Null while it is unclaimed. */
    @Nullable Subscriber owner;

    boolean isDone;

    Received(Mqtt3Publish message) {
        this.message = message;
        this.size = OVERHEAD
                + 3L * topic().length()
                + message.getPayload().map(payload -> payload.remaining()).orElse(0);
    }

    String topic() {
        return message.getTopic().toString();
    }

    /** A new copy for each attempt. */
    byte[] payload() {
        return message.getPayloadAsBytes();
    }

    boolean isRetained() {
        return message.isRetain();
    }

    boolean needsAcknowledgement() {
        return message.getQos() != MqttQos.AT_MOST_ONCE;
    }

    void acknowledge() {
        try {
            message.acknowledge();
        } catch (RejectedExecutionException connectionHasEnded) {
            // The server delivers it again.
        }
    }
}
