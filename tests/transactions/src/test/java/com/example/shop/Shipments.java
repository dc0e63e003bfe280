package com.example.shop;

import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.outbox.Inbox;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Shipments {

    private final JdbcClient database;
    private final Inbox inbox;

    Shipments(JdbcClient database, Inbox inbox) {
        this.database = database;
        this.inbox = inbox;
    }

    @Topic(name = "orders")
    @Transactional
    public void orderPlaced(CloudEvent<Orders.Order> event) {
        if (inbox.firstTime(event)) {
            database.sql("INSERT INTO shipments (product) VALUES (?)")
                    .param(event.data().product())
                    .update();
        }
    }
}
