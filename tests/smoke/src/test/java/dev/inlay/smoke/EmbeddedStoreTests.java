package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sample services without any configuration find each other and keep orders in a local file. */
class EmbeddedStoreTests {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    @SuppressWarnings("NullAway.Init")
    private SampleServices services;

    @BeforeEach
    void createServices() {
        services = SampleServices.extracted(home);
    }

    @AfterEach
    void stopServices() {
        services.close();
    }

    @Test
    void ordersArriveInSequenceAndArePersisted() {
        // The packaged jars must find each other, too.
        services = SampleServices.packaged(home);
        Program orders = services.startOrderService();
        Program client = services.startClientService();

        orders.awaitLines(OrderLog.PERSISTED, 3);
        client.awaitLine("Order 3 was accepted");

        List<Long> received = OrderLog.ids(orders, OrderLog.RECEIVED);
        assertThat(received)
                .isEqualTo(LongStream.rangeClosed(1, received.size()).boxed().toList());
        assertThat(OrderLog.ids(orders, OrderLog.PERSISTED)).startsWith(1L, 2L, 3L);
        assertThat(services.orders().order()).matches("\\{\"orderId\":\\d+}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "TERM"})
    void continuesWithTheNextOrderAfterARestart(String signal) {
        Program orders = services.startOrderService();
        Program client = services.startClientService();
        orders.awaitLines(OrderLog.PERSISTED, 2);

        orders.send(signal);
        client.send(signal);
        orders.awaitExit();
        client.awaitExit();
        Program restarted = services.startOrderService();
        services.startClientService();
        restarted.awaitLine(OrderLog.LAST);
        restarted.awaitLine(OrderLog.PERSISTED);

        // The last order may have been stored without being logged before the process ended.
        long stored = Long.parseLong(restarted.linesWith(OrderLog.LAST).get(0).replaceAll("\\D", ""));
        assertThat(stored)
                .isBetween(OrderLog.lastId(orders, OrderLog.PERSISTED), OrderLog.lastId(orders, OrderLog.RECEIVED));
        assertThat(OrderLog.ids(restarted, OrderLog.RECEIVED)).startsWith(stored + 1);
    }

    @Test
    void theClientContinuesAfterAnOutageOfOrderService() {
        Program orders = services.startOrderService();
        Program client = services.startClientService();
        orders.awaitLine(OrderLog.PERSISTED);

        orders.send("KILL");
        client.awaitLine("was not accepted");
        Program restarted = services.startOrderService();

        restarted.awaitLine(OrderLog.PERSISTED);
        assertThat(OrderLog.ids(restarted, OrderLog.RECEIVED)).first().satisfies(id -> assertThat(id)
                .isGreaterThan(OrderLog.lastId(orders, OrderLog.RECEIVED)));
    }

    @Test
    void theClientStartsWithTheFirstIdIfTheStoredOrderHasANonNumericId() {
        Program orders = services.awaitReady(services.startOrderService());
        assertThat(services.orders().place("\"text\"").statusCode()).isEqualTo(200);

        services.startClientService();

        orders.awaitLine(OrderLog.PERSISTED + 1);
    }

    @Test
    void theClientLogsNoErrorsWhenItIsStopped() {
        Program orders = services.startOrderService();
        Program client = services.startClientService();
        orders.awaitLine(OrderLog.PERSISTED);

        client.send("TERM");
        client.awaitExit();

        assertThat(client.linesWith("was not accepted")).isEmpty();
    }
}
