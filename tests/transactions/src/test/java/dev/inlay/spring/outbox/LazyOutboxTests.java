package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.PublishClient;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The outbox under lazy initialization. */
class LazyOutboxTests {

    @EnableAutoConfiguration
    static class Silent {}

    @EnableAutoConfiguration
    static class Publishing {

        @Bean
        Runnable order(PublishClient publish, TransactionTemplate transaction) {
            return () -> transaction.executeWithoutResult(
                    status -> publish.blocking().publish("pubsub", "orders", "stored"));
        }
    }

    private final Applications applications = new Applications();
    private final String database = "--spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    @AfterEach
    void stop() {
        applications.close();
    }

    private ConfigurableApplicationContext start(Class<?> application) {
        return applications.start(
                application, Stream.of(Applications.WITHOUT_R2DBC, database, "--spring.main.lazy-initialization=true"));
    }

    @Test
    void stored_events_are_published_after_a_restart_before_any_bean_publishes() throws Exception {
        applications.broker.rejects = message -> true;
        try (ConfigurableApplicationContext first = start(Publishing.class)) {
            first.getBean("order", Runnable.class).run();
        }
        CompletableFuture<String> published = new CompletableFuture<>();
        applications.broker.rejects = message -> {
            published.complete(TestBroker.dataOf(message));
            return false;
        };

        ConfigurableApplicationContext second = start(Publishing.class);

        assertThat(published.get(30, TimeUnit.SECONDS)).isEqualTo("stored");
        assertThat(second.getBeanFactory().containsSingleton("order")).isFalse();
    }

    @Test
    void an_application_that_does_not_publish_gets_no_tables() {
        JdbcTemplate tables = start(Silent.class).getBean(JdbcTemplate.class);

        assertThat(tables.queryForList("SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_NAME LIKE 'INLAY%'"))
                .isEmpty();
    }
}
