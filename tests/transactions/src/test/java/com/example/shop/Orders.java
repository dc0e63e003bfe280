package com.example.shop;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishOptions;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Orders {

    record Order(String id, String customer, String product) {}

    private final JdbcClient database;
    private final BlockingPublishClient publish;

    Orders(JdbcClient database, BlockingPublishClient publish) {
        this.database = database;
        this.publish = publish;
    }

    @Transactional
    public void place(Order order) {
        database.sql("INSERT INTO orders (id, product) VALUES (?, ?)")
                .params(order.id(), order.product())
                .update();
        publish.publish("pubsub", "orders", order, PublishOptions.DEFAULT.withKey(order.customer()));
    }
}
