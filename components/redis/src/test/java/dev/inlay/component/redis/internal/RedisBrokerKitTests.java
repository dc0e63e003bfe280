package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The Redis broker keeps what every broker promises, on a real redis-server. */
@Tag("slow")
class RedisBrokerKitTests extends MessageBrokerKit {

    private static @Nullable TestRedis redis;

    private @Nullable TcpProxy proxy;
    private @Nullable MovingAddress failover;
    private boolean hasManyPending;

    /** Under leak detection, listing hundreds of pending messages every 100 ms leaves a busy machine no time to deliver them. */
    @RegisterExtension
    final BeforeEachCallback pace =
            test -> hasManyPending = test.getRequiredTestMethod().getName().startsWith("many_failing_messages");

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        Objects.requireNonNull(redis).close();
    }

    @ParameterizedTest
    @CsvSource({"maxLenApprox, 1", "streamTTL, 1ms"})
    void limits_trim_a_dead_letter_topic_only_while_none_waits(String limit, String value) {
        MessageBroker broker = TestManifest.of("pubsub.redis")
                .with("redisHost", Objects.requireNonNull(redis).address())
                .with(limit, value)
                .create(MessageBroker.class);
        // Each fills a node of the stream, which is what Redis trims.
        BrokerMessage letter = new BrokerMessage(limit, new byte[5000], Map.of(Subscription.DEAD_LETTER_REASON, "why"));
        await(broker.init());
        try {
            await(broker.createGroup(limit, Subscription.DEAD_LETTER_GROUP));
            await(broker.publish(letter).repeat(48).then());
            await(broker.publish(new BrokerMessage(limit, letter.data(), Map.of())));
            assertThat(await(broker.peek(limit, Subscription.DEAD_LETTER_GROUP, 100)
                            .count()))
                    .isEqualTo(50);

            Disposable discard = broker.subscribe(
                            new SubscribeRequest(limit, Subscription.DEAD_LETTER_GROUP, Map.of(), 1, Mono.never()),
                            message -> Mono.empty())
                    .subscribe();
            Awaitility.await()
                    .atMost(Calls.TIMEOUT)
                    .until(() ->
                            Long.valueOf(0).equals(await(broker.countWaiting(limit, Subscription.DEAD_LETTER_GROUP))));
            discard.dispose();
            await(broker.publish(letter));

            await(broker.createGroup(limit, "from the start"));
            assertThat(await(broker.peek(limit, "from the start", 100).count())).isBetween(1L, 2L);
        } finally {
            await(broker.close());
        }
    }

    @AfterEach
    void closeProxy() throws IOException {
        if (failover != null) {
            failover.close();
        }
        if (proxy != null) {
            proxy.close();
        }
    }

    @Override
    protected Failover plannedFailover() throws IOException {
        failover = new MovingAddress(Objects.requireNonNull(redis), Objects.requireNonNull(proxy));
        return failover;
    }

    @Override
    protected MessageBroker createBroker() throws IOException {
        proxy = TcpProxy.to(Objects.requireNonNull(redis).port());
        return TestManifest.of("pubsub.redis")
                .with("redisHost", "127.0.0.1:" + proxy.port())
                .with("processingTimeout", hasManyPending ? "2s" : "300ms")
                .with("redeliverInterval", hasManyPending ? "1s" : "100ms")
                .create(MessageBroker.class);
    }

    @Override
    protected boolean isolatesFailures() {
        return true;
    }

    @Override
    protected boolean limitsBytes() {
        return true;
    }

    @Override
    protected boolean fillsBatches() {
        return true;
    }

    @Override
    protected boolean limitsConcurrency() {
        return true;
    }
}
