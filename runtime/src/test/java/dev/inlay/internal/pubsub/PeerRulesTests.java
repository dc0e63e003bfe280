package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.peer.RuleDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** An instance whose only rule is for paid orders, beside others of its application. */
class PeerRulesTests extends PubsubFixture implements RuleDirectory {

    private static final String KEY = "pubsub/orders/app";
    private static final String PAID = "event.data.paid == true";
    private static final String REFUNDED = "event.data.refunded == true";
    private static final String HANDED_BACK = "only another instance";

    private static final Map<String, Boolean> REFUND = Map.of("paid", false, "refunded", true);

    private volatile Map<String, Set<String>> advertised = Map.of();
    private volatile Map<String, Set<String>> others = Map.of();

    @Override
    public Mono<Void> advertise(Map<String, Set<String>> rules) {
        advertised = rules;
        return Mono.empty();
    }

    @Override
    public Map<String, Set<String>> ofOthers() {
        return others;
    }

    private void startBeside(String... rulesOfOthers) throws IOException {
        start("", SUBSCRIPTION.replace("event.type == \"cancelled\"", PAID).replace("default: /placed", ""));
        runtime().client(RuleDirectory.User.class).use(this);
        others = Map.of(KEY, Set.of(rulesOfOthers));
    }

    /** Throws if the broker would deliver the event again. */
    private void deliver(Map<String, Boolean> data) {
        runtime().client(TopicRegistry.class).direct().blocking().publish("pubsub", "orders", data);
    }

    @Test
    void anEventThatOnlyAnotherInstanceMatchesGoesBackToTheBrokerAndIsNoDeadLetter() throws IOException {
        startBeside(PAID, REFUNDED);

        assertThatThrownBy(() -> deliver(REFUND)).hasMessageContaining(HANDED_BACK);
        assertThatThrownBy(() -> deliver(Map.of("refunded", true)))
                .as("the own rule fails for it")
                .hasMessageContaining(HANDED_BACK);

        assertThat(requests).isEmpty();
        assertThat(published).isEmpty();
    }

    @Test
    void aRouteWithoutMatchAndARuleThatCannotBeReadMatchEveryEvent() throws IOException {
        startBeside("");
        assertThatThrownBy(() -> deliver(REFUND)).hasMessageContaining(HANDED_BACK);

        others = Map.of(KEY, Set.of("1 +"));
        assertThatThrownBy(() -> deliver(REFUND)).hasMessageContaining(HANDED_BACK);
    }

    @Test
    void anEventThatNoInstanceMatchesIsDroppedAtOnceAndOneThatBothMatchIsDelivered() throws IOException {
        startBeside(REFUNDED);

        deliver(Map.of("paid", false, "refunded", false));
        deliver(Map.of("paid", false));
        assertThat(topics()).containsExactly("rejected", "rejected");

        deliver(Map.of("paid", true, "refunded", true));
        assertThat(requests).hasSize(1);
    }

    @Test
    void anEventIsDroppedWhenTheInstanceWithItsRuleHasLeft() throws IOException {
        startBeside(REFUNDED);
        assertThatThrownBy(() -> deliver(REFUND)).hasMessageContaining(HANDED_BACK);

        others = Map.of(KEY, Set.of(PAID));
        deliver(REFUND);

        assertThat(topics()).containsExactly("rejected");
    }

    @Test
    void theRulesOfAnotherConsumerGroupDoNotCount() throws IOException {
        start("{name: consumerID, value: west}", SUBSCRIPTION.replace("default: /placed", ""));
        runtime().client(RuleDirectory.User.class).use(this);

        others = Map.of("pubsub/orders/east", Set.of(REFUNDED));
        deliver(REFUND);
        assertThat(topics()).containsExactly("rejected");

        others = Map.of("pubsub/orders/west", Set.of(REFUNDED));
        assertThatThrownBy(() -> deliver(REFUND)).hasMessageContaining(HANDED_BACK);
    }

    @Test
    void aBrokerThatWouldDiscardTheEventDoesNotGetItBack() throws IOException {
        redelivers = false;
        startBeside(REFUNDED);

        deliver(REFUND);

        assertThat(topics()).containsExactly("rejected");
    }

    @Test
    void reloadedRulesAreAdvertised() throws IOException {
        startBeside();

        Files.writeString(folder.resolve("subscription.yaml"), SUBSCRIPTION);

        await().atMost(LIMIT).until(() -> advertised.equals(Map.of(KEY, Set.of("event.type == \"cancelled\"", ""))));
    }
}
