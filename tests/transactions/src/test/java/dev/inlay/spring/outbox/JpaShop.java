package dev.inlay.spring.outbox;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** Stores orders with JPA and publishes them. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class JpaShop {

    @Entity(name = "orders")
    static class Order {

        @Id
        String id = "";
    }

    public static class Orders {

        private final EntityManager database;
        private final BlockingPublishClient publish;
        private final Inbox inbox;
        private final ApplicationEventPublisher listeners;

        Orders(EntityManager database, PublishClient publish, Inbox inbox, ApplicationEventPublisher listeners) {
            this.database = database;
            this.publish = publish.blocking();
            this.inbox = inbox;
            this.listeners = listeners;
        }

        @Transactional
        public void place(String id) {
            place(id, PublishOptions.DEFAULT.withKey("shop"));
        }

        @Transactional
        public void place(String id, PublishOptions options) {
            store(id);
            publish.publish("pubsub", "orders", id, options);
        }

        @Transactional
        public void fail(String id, PublishOptions options) {
            place(id, options);
            throw new IllegalStateException("the order is not possible");
        }

        @Transactional
        public void announce(String id) {
            listeners.publishEvent(id);
        }

        @TransactionalEventListener
        public void committed(String id) {
            publish.publish("pubsub", "orders", id);
        }

        @Transactional(readOnly = true)
        public long count() {
            publish.publish("pubsub", "orders", "counted");
            return database.createQuery("select count(o) from orders o", Long.class)
                    .getSingleResult();
        }

        @Transactional
        public boolean receive(String eventId, String order) {
            if (!inbox.firstTime(eventId)) {
                return false;
            }
            store(order);
            return true;
        }

        private void store(String id) {
            Order order = new Order();
            order.id = id;
            database.persist(order);
        }
    }

    @Bean
    Orders orders(EntityManager database, PublishClient publish, Inbox inbox, ApplicationEventPublisher listeners) {
        return new Orders(database, publish, inbox, listeners);
    }
}
