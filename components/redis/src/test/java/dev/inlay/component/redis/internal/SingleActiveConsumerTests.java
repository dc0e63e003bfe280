package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** With {@code singleActiveConsumer}, messages stay in order across instances. */
@Tag("slow")
class SingleActiveConsumerTests {

    private static final String TOPIC = "orders";

    @Test
    void the_next_instance_continues_in_order_where_a_crashed_one_was() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start();
                TcpProxy proxy = TcpProxy.to(redis.port());
                BrokerClient first = open("127.0.0.1:" + proxy.port());
                BrokerClient second = open(redis.address())) {
            AtomicBoolean isCancelled = new AtomicBoolean();
            first.subscribe(
                    TOPIC,
                    message -> BrokerClient.text(message).equals("40")
                            ? Mono.<Void>never().doOnCancel(() -> isCancelled.set(true))
                            : Mono.empty());
            publish(redis, 0, 1);
            eventually(() -> assertThat(first.received).containsExactly("0"));
            second.subscribe(TOPIC);
            publish(redis, 1, 60);
            eventually(() -> assertThat(first.received).hasSize(59).contains("59"));

            proxy.close();
            eventually(() -> assertThat(isCancelled).isTrue());
            publish(redis, 60, 100);

            eventually(() -> assertThat(second.received).contains("99"));
            assertThat(second.received).containsExactlyElementsOf(numbers(40, 41, 60, 100));
        }
    }

    @Test
    void the_next_instance_begins_when_the_active_one_has_stopped() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start();
                BrokerClient first = open(redis.address()).subscribe(TOPIC)) {
            publish(redis, 0, 10);
            eventually(() -> assertThat(first.received).hasSize(10));
            try (BrokerClient second = open(redis.address()).subscribe(TOPIC)) {
                publish(redis, 10, 20);
                eventually(() -> assertThat(first.received).hasSize(20));

                first.stop();
                publish(redis, 20, 30);
                eventually(() -> assertThat(first.received.size() + second.received.size())
                        .isEqualTo(30));
                assertThat(first.received).containsExactlyElementsOf(numbers(0, first.received.size()));
                assertThat(second.received).containsExactlyElementsOf(numbers(first.received.size(), 30));
            }
        }
    }

    private static BrokerClient open(String address) {
        return BrokerClient.open(address, "singleActiveConsumer", "true");
    }

    private static void publish(EmbeddedRedis redis, int from, int to) {
        numbers(from, to).forEach(number -> redis.commands().xadd(TOPIC, "data", number));
    }

    /** The numbers in ranges, each without its end. */
    private static List<String> numbers(int... ranges) {
        return IntStream.range(0, ranges.length / 2)
                .flatMap(i -> IntStream.range(ranges[2 * i], ranges[2 * i + 1]))
                .mapToObj(Integer::toString)
                .toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
