package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class PluggableMessageBrokerTests extends MessageBrokerKit {

    @TempDir
    Path folder;

    private final PubsubService service = new PubsubService();

    /** Ends after the kit's subscriptions. */
    @AutoClose
    private @Nullable ComponentProcess process;

    @Override
    protected MessageBroker createBroker() {
        process = ComponentProcess.start(folder, "mail", service);
        return ComponentProcess.manifest(folder, "pubsub.mail").create(MessageBroker.class);
    }

    @Override
    protected boolean keepsMessages() {
        return false; // as the process of this test
    }

    private ComponentProcess process() {
        return Objects.requireNonNull(process);
    }

    @Test
    void the_broker_has_the_features_of_its_process() {
        assertThat(component().capabilities()).containsExactly("MESSAGE_TTL");
        assertThat(((MessageBroker) component()).expiresMessages()).isTrue();
    }

    @Test
    void a_subscription_ends_when_the_process_does_and_can_be_made_again() {
        MessageBroker broker = (MessageBroker) component();
        AtomicInteger ends = new AtomicInteger();
        Mono<Void> subscription =
                Calls.nonBlocking(broker.subscribe(SubscribeRequest.of("news"), message -> Mono.empty()));
        subscription.onErrorComplete().doOnTerminate(ends::incrementAndGet).subscribe();
        Awaitility.await().until(() -> service.subscriptions("news") == 1);

        process().restart();
        Awaitility.await().untilAsserted(() -> assertThat(ends).hasValue(1));

        Disposable again = subscription.subscribe();
        Awaitility.await().until(() -> service.subscriptions("news") == 1);
        again.dispose();
    }

    @Test
    void a_cancelled_subscription_is_ended_in_the_process() {
        MessageBroker broker = (MessageBroker) component();
        Disposable subscription = Calls.nonBlocking(
                        broker.subscribe(SubscribeRequest.of("news"), message -> Mono.empty()))
                .subscribe();
        Awaitility.await().until(() -> service.subscriptions("news") == 1);

        subscription.dispose();

        Awaitility.await().until(() -> service.subscriptions("news") == 0);
    }

    @Test
    void a_bulk_subscription_gets_a_whole_batch_before_it_acknowledges_a_message() {
        MessageBroker broker = (MessageBroker) component();
        AtomicInteger waiting = new AtomicInteger();
        Disposable subscription = Calls.nonBlocking(broker.subscribe(
                        new SubscribeRequest("news", "", Map.of(), 3, Mono.never()),
                        _ -> Mono.fromRunnable(waiting::incrementAndGet).then(Mono.never())))
                .subscribe();
        Awaitility.await().until(() -> service.subscriptions("news") == 1);

        broker.publish(new BrokerMessage("news", new byte[1], Map.of()))
                .repeat(2)
                .blockLast();

        Awaitility.await().untilAsserted(() -> assertThat(waiting).hasValue(3));
        subscription.dispose();
    }
}
