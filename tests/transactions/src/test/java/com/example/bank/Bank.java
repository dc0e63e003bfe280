package com.example.bank;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Activities;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Bank {

    @Entity(name = "bookings")
    static class Booking {

        @Id
        String id = "";
    }

    /** What the tests and the application share. */
    static class Desk {

        final PublishClient publish;
        final Map<String, Mono<?>> work = new ConcurrentHashMap<>();
        final List<String> events = new CopyOnWriteArrayList<>();

        Desk(PublishClient publish) {
            this.publish = publish;
        }

        Mono<Object> workOf(String id) {
            return Objects.requireNonNull(work.get(id), id).cast(Object.class);
        }

        @Topic(name = "bookings")
        public void booked(String id) {
            events.add(id);
        }
    }

    @Transactional
    static class JdbcTeller implements Teller {

        private final Desk desk;

        JdbcTeller(Desk desk) {
            this.desk = desk;
        }

        @Override
        public @Nullable Object perform(String id) throws Exception {
            try {
                return desk.workOf(id).block();
            } catch (RuntimeException e) {
                throw (Exception) Exceptions.unwrap(e);
            }
        }

        @Override
        public @Nullable Object hurry(String id) throws Exception {
            return perform(id);
        }
    }

    @Transactional
    static class R2dbcTeller implements ReactiveTeller {

        private final Desk desk;

        R2dbcTeller(Desk desk) {
            this.desk = desk;
        }

        @Override
        public Mono<Object> perform(String id) {
            return desk.workOf(id);
        }

        @Override
        public Mono<Object> hurry(String id) {
            return perform(id);
        }
    }

    @Activities
    @Profile("audit")
    static class Audit {

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void note() {}
    }

    @Bean
    Desk desk(PublishClient publish) {
        return new Desk(publish);
    }

    @Bean
    @Profile("!r2dbc")
    JdbcTeller jdbcTeller(Desk desk) {
        return new JdbcTeller(desk);
    }

    @Bean
    @Profile("r2dbc")
    R2dbcTeller r2dbcTeller(Desk desk) {
        return new R2dbcTeller(desk);
    }
}
