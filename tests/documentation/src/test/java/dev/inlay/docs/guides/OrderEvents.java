package dev.inlay.docs.guides;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
class OrderEvents {

    record Order(String product, int amount) {}

    private static final Logger log = LoggerFactory.getLogger(OrderEvents.class);

    private final BlockingPublishClient publish;

    OrderEvents(BlockingPublishClient publish) {
        this.publish = publish;
    }

    void publish(Order order) {
        publish.publish("pubsub", "orders", order);
    }

    @Topic(name = "orders")
    void placed(Order order) {
        log.info("Got {}", order);
    }
}
