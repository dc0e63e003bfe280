package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.shop.Orders.Order;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.test.TestEvents;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

@SpringBootTest(
        properties = {
            "inlay.components.pubsub.type=pubsub.in-memory",
            "spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,"
                    + "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration"
        })
class ShopTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @SpringBootApplication
    static class Shop {}

    @Autowired
    private JdbcClient database;

    @Autowired
    private Orders orders;

    @Autowired
    private Shipments shipments;

    @Autowired
    private TestEvents events;

    @BeforeEach
    void createTables() {
        database.sql("DROP TABLE IF EXISTS orders").update();
        database.sql("DROP TABLE IF EXISTS shipments").update();
        database.sql("CREATE TABLE orders (id VARCHAR(10), product VARCHAR(10))")
                .update();
        database.sql("CREATE TABLE shipments (product VARCHAR(10))").update();
    }

    @Test
    void an_order_that_is_placed_is_published_at_once_in_tests_and_shipped() {
        Order order = new Order("1", "Ann", "tea");

        orders.place(order);

        assertThat(events.published("pubsub", "orders", Order.class)).containsExactly(order);
        await().atMost(LIMIT).until(() -> count("shipments") == 1);
    }

    @Test
    void an_event_that_comes_twice_is_handled_once() {
        Order order = new Order("1", "Ann", "tea");
        CloudEvent<Order> event = new CloudEvent<>("7", "shop", "placed", null, null, order, Map.of());

        shipments.orderPlaced(event);
        shipments.orderPlaced(event);

        assertThat(count("shipments")).isOne();
    }

    private long count(String table) {
        return database.sql("SELECT COUNT(*) FROM " + table).query(Long.class).single();
    }
}
