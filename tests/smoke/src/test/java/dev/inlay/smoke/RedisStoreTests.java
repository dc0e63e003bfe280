package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** order-service with a Redis state store. */
class RedisStoreTests {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    @SuppressWarnings("NullAway.Init")
    private SampleServices services;

    @SuppressWarnings("NullAway.Init")
    private RedisProcess redis;

    @BeforeEach
    void createServices() {
        services = SampleServices.extracted(home);
        redis = new RedisProcess(home);
    }

    @AfterEach
    void stopAll() {
        services.close();
        redis.close();
    }

    @Test
    void keepsTheOrderWhenTheServiceRestarts() {
        redis.start();
        Program first = services.awaitReady(services.startOrderService(redis.manifests("2m")));
        assertThat(services.orders().place("41").statusCode()).isEqualTo(200);

        first.send("TERM");
        first.awaitExit();
        Program second = services.awaitReady(services.startOrderService(redis.manifests("2m")));

        second.awaitLine(OrderLog.LAST + "{orderId=41}");
        assertThat(services.orders().order()).isEqualTo(OrderLog.json(41));
    }

    @Test
    void theServicesRecoverFromAnOutageOfRedis() {
        redis.start();
        Program orders = services.startOrderService(redis.manifests("2m"));
        Program client = services.startClientService();
        orders.awaitLines(OrderLog.PERSISTED, 2);

        redis.kill();
        orders.awaitLine(OrderLog.NOT_PERSISTED);
        client.awaitLine("was not accepted");
        assertThat(services.orders().get("/order").statusCode()).isEqualTo(500);
        int persisted = orders.linesWith(OrderLog.PERSISTED).size();
        redis.start();

        orders.awaitLines(OrderLog.PERSISTED, persisted + 2);
        assertThat(orders.isAlive()).isTrue();
        assertThat(services.orders().order()).matches("\\{\"orderId\":\\d+}");
    }

    @Test
    void readsTheStoredOrderAfterARestartOfRedis() {
        redis.start();
        services.awaitReady(services.startOrderService(redis.manifests("2m")));
        services.orders().place("41");

        redis.kill();
        assertThat(services.orders().place("42").statusCode()).isEqualTo(500);
        redis.start();

        await().atMost(Program.TIMEOUT)
                .untilAsserted(() -> assertThat(services.orders().order()).isEqualTo(OrderLog.json(41)));
    }

    @Test
    void waitsForRedisAtStartup() {
        Program orders = services.startOrderService(redis.manifests("2m"));
        orders.awaitLine("statestore");

        redis.start();

        services.awaitReady(orders);
        assertThat(services.orders().place("1").statusCode()).isEqualTo(200);
    }

    @Test
    void failsToStartWithADescriptiveErrorIfRedisIsUnreachable() {
        Program orders = services.startOrderService(redis.manifests("10s"));

        assertThat(orders.awaitExit()).isEqualTo(1);

        assertThat(orders.output()).contains("APPLICATION FAILED TO START").doesNotContain("\tat ");
        String report = orders.output().substring(orders.output().indexOf("Description:"));
        assertThat(report).contains("statestore", redis.address(), "refused").containsPattern("Action:\\s+\\S+");
    }
}
