package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages are moved to the end of their quorum queue, where their count of deliveries starts again. RabbitMQ 4
 * drops a message that has come back more than 20 times, as at each restart of its subscriber. The argument that lifts this limit
 * would make the server reject a daprd that declares the same queue.
 *
 * <p>Not thread-safe.
 */
final class QuorumReturns {

    /** Leaves some deliveries for a subscriber that ends before it has moved the message. */
    private static final int LIMIT = 16;

    private final Set<String> movedKeys = new HashSet<>();

    /** To be called in the order of delivery. The messages that were waiting behind a moved one follow it. */
    boolean mustMove(BasicProperties properties, @Nullable String key) {
        long returns = MessageProperties.returns(properties);
        if (returns >= LIMIT && key != null) {
            movedKeys.add(key);
        }
        return returns >= LIMIT || (returns > 0 && movedKeys.contains(key));
    }
}
