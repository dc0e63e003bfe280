package com.example.ledger;

import dev.inlay.spring.data.EnableStateRepositories;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.Transactional;

@SpringBootConfiguration
@EnableAutoConfiguration
@EnableStateRepositories
class Ledger {

    @Entity(name = "entries")
    static class Entry {

        @Id
        String id = "";
    }

    static class Bookings {

        private final EntityManager database;
        private final BlockingStateClient state;

        Bookings(EntityManager database, StateClient state) {
            this.database = database;
            this.state = state.blocking();
        }

        @Transactional
        public void book(String id, Runnable afterwards) {
            Entry entry = new Entry();
            entry.id = id;
            database.persist(entry);
            state.save(id, "booked");
            afterwards.run();
        }
    }

    @Bean(defaultCandidate = false)
    @ConditionalOnProperty("ledger.second-database")
    JdbcTransactionManager secondManager(@Value("${ledger.second-database}") String url) {
        return new JdbcTransactionManager(new DriverManagerDataSource(url));
    }

    /** Lazy, because only the application with JPA can have it. */
    @Bean
    @Lazy
    Bookings bookings(EntityManager database, StateClient state) {
        return new Bookings(database, state);
    }
}
