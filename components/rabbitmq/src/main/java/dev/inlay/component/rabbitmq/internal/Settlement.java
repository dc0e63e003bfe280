package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.Channel;
import java.io.IOException;

/** How a delivered message is settled with RabbitMQ. */
enum Settlement {
    ACKNOWLEDGE,
    /** It is discarded, or goes to the dead letters if its queue has them. */
    REJECT,
    /** It is delivered again. */
    REQUEUE;

    void tell(Channel channel, long deliveryTag) throws IOException {
        if (this == ACKNOWLEDGE) {
            channel.basicAck(deliveryTag, false);
        } else {
            channel.basicReject(deliveryTag, this == REQUEUE);
        }
    }
}
