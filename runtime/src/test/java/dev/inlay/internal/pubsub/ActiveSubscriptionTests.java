package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.TestBlocks;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ActiveSubscriptionTests implements BrokerUnderTest {

    private static final AppIdentity APP = new AppIdentity("app", "");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final List<String> topics = new ArrayList<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private boolean exists;
    private boolean isDown;

    @SuppressWarnings("NullAway") // Subscriptions do not need the access to other applications.
    private ActiveSubscription subscription() {
        BlockContext context = TestBlocks.context(APP, this, null, time);
        Subscription orders =
                new Subscription("pubsub", "orders", List.of(), "", Map.of(), Subscription.Type.PROGRAMMATIC);
        return new ActiveSubscription(
                orders,
                context,
                DeliveryFactory.ofApplication(context, new Publisher(context), new EventHandlers(context.json())),
                Mono.empty());
    }

    @Test
    void aBrokerThatIsAddedLaterIsUsedAtOnce() {
        ActiveSubscription subscription = subscription();
        subscription.start();
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(topics).isEmpty();

        exists = true;
        listeners.forEach(Runnable::run);
        assertThat(topics).containsExactly("orders");

        listeners.forEach(Runnable::run);
        assertThat(topics).as("the subscription goes on").hasSize(1);

        subscription.cancel();
        assertThat(listeners).isEmpty();
    }

    @Test
    void aSubscriptionIsBackWithinThreeSecondsAfterALongOutage() {
        ActiveSubscription subscription = subscription();
        subscription.start();
        exists = true;
        isDown = true;
        clock.advanceTimeBy(Duration.ofMinutes(5));

        for (int round = 0; round < 10; round++) {
            topics.clear();
            clock.advanceTimeBy(Duration.ofSeconds(3));
            assertThat(topics).isNotEmpty();
        }
        subscription.cancel();
    }

    /** As when a client closes its stream while the runtime shuts down. */
    @Test
    void whoWaitsForTheLastDeliveriesDoesNotWaitForCancelledOnes() {
        exists = true;
        ActiveSubscription subscription = subscription();
        subscription.start();
        CompletableFuture<Void> stopped = subscription.stop().toFuture();
        assertThat(stopped).isNotDone();

        subscription.cancel();

        assertThat(stopped).isCompleted();
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.empty();
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        topics.add(request.topic());
        return isDown ? Mono.error(new IllegalStateException("connection refused")) : Mono.never();
    }

    @Override
    public Disposable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public boolean exists() {
        return exists;
    }
}
