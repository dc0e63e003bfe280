package dev.inlay.component.rabbitmq.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.testkit.component.TestManifest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The expected values are those that daprd 1.18 declares. */
class QueuePlanTests {

    private static final TestManifest MANIFEST = TestManifest.of("pubsub.rabbitmq");

    private static QueuePlan plan(TestManifest manifest, Map<String, String> subscription) {
        return QueuePlan.of("orders", "", subscription, RabbitSettings.of(manifest.context()));
    }

    @Test
    void aQueueIsNamedAfterTheConsumerAndTheTopic() {
        assertThat(plan(MANIFEST, Map.of()))
                .isEqualTo(new QueuePlan(
                        "orders", "app-orders", true, false, false, Map.of("x-queue-type", "classic"), List.of("")));
        assertThat(plan(MANIFEST.with("consumerID", "shop"), Map.of()).name()).isEqualTo("shop-orders");
        assertThat(plan(MANIFEST, Map.of("queueName", "mine")).name()).isEqualTo("mine");
    }

    @Test
    void aSubscriptionSetsTheArgumentsOfItsQueue() {
        QueuePlan plan = plan(
                MANIFEST.with("maxLen", "10").with("maxLenBytes", "1000").with("enableDeadLetter", "true"),
                Map.of(
                        "queueType", "quorum",
                        "singleActiveConsumer", "true",
                        "maxPriority", "300",
                        "maxLen", "20",
                        "routingKey", "red,green"));

        assertThat(plan.arguments())
                .isEqualTo(Map.of(
                        "x-queue-type",
                        "quorum",
                        "x-single-active-consumer",
                        true,
                        "x-max-priority",
                        255L,
                        "x-max-length",
                        20L,
                        "x-max-length-bytes",
                        1000L,
                        "x-dead-letter-exchange",
                        "dlx-app-orders"));
        assertThat(plan.routingKeys()).containsExactly("red", "green");
    }

    @Test
    void aLimitOfZeroIsNoLimit() {
        Map<String, String> none = Map.of("maxLen", "0", "maxLenBytes", "0");

        assertThat(plan(MANIFEST.with(none), Map.of()).arguments()).containsOnlyKeys("x-queue-type");
        assertThat(plan(MANIFEST.with("maxLen", "10"), none).arguments()).containsOnlyKeys("x-queue-type");
        assertThatThrownBy(() -> plan(MANIFEST, Map.of("maxLen", "-1")))
                .hasMessage("metadata field 'maxLen' is -1 (expected: 0 or more)");
    }

    @Test
    void anInvalidValueOfASubscriptionIsNamed() {
        assertThatThrownBy(() -> plan(MANIFEST, Map.of("maxLen", "many")))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessage("metadata field 'maxLen' has 'many' (expected: a whole number)");
    }
}
