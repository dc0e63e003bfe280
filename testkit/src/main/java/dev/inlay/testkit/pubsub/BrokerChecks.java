package dev.inlay.testkit.pubsub;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** What the tests of the brokers' kit have in common. */
final class BrokerChecks {

    private BrokerChecks() {}

    static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .atMost(Calls.TIMEOUT)
                .untilAsserted(assertion);
    }
}
