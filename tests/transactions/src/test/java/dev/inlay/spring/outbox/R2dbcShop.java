package dev.inlay.spring.outbox;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Stores orders with R2DBC and publishes them. */
@SpringBootConfiguration
@EnableAutoConfiguration
class R2dbcShop {

    static class Orders {

        private final DatabaseClient database;
        private final PublishClient publish;
        private final ReactiveInbox inbox;

        Orders(DatabaseClient database, PublishClient publish, ReactiveInbox inbox) {
            this.database = database;
            this.publish = publish;
            this.inbox = inbox;
        }

        @Transactional
        public Mono<Void> place(String id) {
            return store(id).then(publish.publish("pubsub", "orders", id, PublishOptions.DEFAULT.withKey("shop")));
        }

        @Transactional
        public Mono<Void> fail(String id) {
            return place(id).then(Mono.error(new IllegalStateException("the order is not possible")));
        }

        @Transactional
        public Mono<Boolean> receive(String eventId, String order) {
            return inbox.firstTime(eventId)
                    .flatMap(isNew -> isNew ? store(order).thenReturn(true) : Mono.just(false));
        }

        @Transactional
        public Mono<Void> failChecked(String eventId, String order) {
            return (eventId.isEmpty() ? store(order) : receive(eventId, order))
                    .then(Mono.error(new IOException("no space")));
        }

        @Transactional(noRollbackFor = IOException.class)
        public Mono<Void> tolerate(String eventId, String order) {
            return failChecked(eventId, order);
        }

        private Mono<Void> store(String id) {
            return database.sql("INSERT INTO orders (id) VALUES (:id)")
                    .bind("id", id)
                    .then();
        }
    }

    @Bean
    Orders orders(DatabaseClient database, PublishClient publish, ReactiveInbox inbox) {
        return new Orders(database, publish, inbox);
    }
}
