package dev.inlay.brokers.faults;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import java.util.Random;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A Spring application that stores orders and publishes an event for each in the same transaction. It can be killed at any time.
 * Arguments: the folder with the manifests, the address of the database, the number of threads that place orders.
 */
final class OrderProcess {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    static final int KEYS = 50;

    private static final int ORDERS_PER_ROLLBACK = 10;

    private final JdbcTemplate database;
    private final TransactionTemplate transactions;
    private final BlockingPublishClient publish;

    private OrderProcess(ConfigurableApplicationContext application) {
        this.database = application.getBean(JdbcTemplate.class);
        this.transactions = application.getBean(TransactionTemplate.class);
        this.publish = application.getBean(PublishClient.class).blocking();
    }

    public static void main(String... arguments) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--inlay.app-id=publish",
                        "--inlay.resources-paths=" + arguments[0],
                        "--spring.datasource.url=" + arguments[1],
                        "--spring.datasource.hikari.connection-timeout=2000",
                        "--spring.datasource.hikari.initialization-fail-timeout=-1",
                        "--spring.main.keep-alive=true");
        OrderProcess orders = new OrderProcess(application);
        for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
            Random random = new Random(Long.parseLong(arguments[3]) + i);
            new Thread(() -> orders.placeOrders(random), "orders-" + i).start();
        }
    }

    private void placeOrders(Random random) {
        while (true) {
            try {
                int key = random.nextInt(KEYS);
                transactions.executeWithoutResult(transaction -> {
                    placeOrder(key);
                    if (random.nextInt(ORDERS_PER_ROLLBACK) == 0) {
                        transaction.setRollbackOnly();
                    }
                });
            } catch (RuntimeException e) {
                System.out.println("not stored: " + e);
            }
        }
    }

    /** The counter has the lock that gives the orders of a key their order. */
    private void placeOrder(int key) {
        Long number = database.queryForObject(
                "UPDATE counters SET number = number + 1 WHERE key = ? RETURNING number", Long.class, key);
        NumberedEvent event = new NumberedEvent(key, number == null ? 0 : number, System.nanoTime());
        database.update("INSERT INTO orders (event) VALUES (?)", event.toString());
        publish.publish("pubsub", "events", event.toString(), PublishOptions.DEFAULT.withKey(Integer.toString(key)));
    }
}
