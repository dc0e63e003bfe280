package com.example.clerk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.BlockingActorClient;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** An actor whose transactions are those of R2DBC. */
@SpringBootTest(
        classes = ReactiveActorTests.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.application.name=clerk",
            "spring.r2dbc.url=r2dbc:h2:mem:///clerk?options=DB_CLOSE_DELAY=-1"
        })
class ReactiveActorTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @EnableAutoConfiguration
    @SpringBootConfiguration
    static class Application {}

    @Actor("Clerk")
    static class Clerk {

        private final DatabaseClient database;

        Clerk(DatabaseClient database) {
            this.database = database;
        }

        @Transactional
        public Mono<Void> take(String order) {
            return database.sql("INSERT INTO orders VALUES (:id)")
                    .bind("id", order)
                    .then()
                    .then(order.equals("failed") ? Mono.error(new IOException("no space")) : Mono.empty());
        }
    }

    @Test
    void aCheckedExceptionCommitsNothing(@Autowired BlockingActorClient actors, @Autowired DatabaseClient database) {
        ActorKey clerk = new ActorKey("Clerk", "one");
        database.sql("CREATE TABLE orders (id VARCHAR(100))").then().block(LIMIT);

        assertThatThrownBy(() -> actors.invoke(clerk, "take", "failed", String.class))
                .hasMessageContaining("no space");
        actors.invoke(clerk, "take", "kept", String.class);

        assertThat(database.sql("SELECT id FROM orders")
                        .mapValue(String.class)
                        .all()
                        .collectList()
                        .block(LIMIT))
                .containsExactly("kept");
    }
}
