package dev.inlay.component.sqlite.internal.pubsub;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.sqlite.internal.ShiftedClock;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.delivery.NotTakenException;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Several processes, each with a broker of its own on the same file. */
class SqliteBrokerTests {

    @TempDir
    Path folder;

    private final ShiftedClock clock = new ShiftedClock();
    private final List<MessageBroker> brokers = new ArrayList<>();

    private String retention = "168h";

    private MessageBroker broker() {
        return broker(clock.time());
    }

    private MessageBroker broker(TimeSource time) {
        MessageBroker broker = TestManifest.of("pubsub.sqlite")
                .with("retention", retention)
                .with("connectionString", folder.resolve("events.db").toString())
                .at(time)
                .create(MessageBroker.class);
        await(broker.init());
        brokers.add(broker);
        return broker;
    }

    @AfterEach
    void close() {
        brokers.forEach(broker -> await(broker.close()));
    }

    private static BrokerMessage message(String text, Map<String, String> metadata) {
        return new BrokerMessage("orders", text.getBytes(StandardCharsets.UTF_8), metadata);
    }

    private static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    @Test
    void membersOfAGroupShareItsMessagesAndKeepTheOrderOfAKey() {
        MessageBroker publisher = broker();
        await(publisher.createGroup("orders", ""));
        List<String> received = new CopyOnWriteArrayList<>();
        for (int member = 0; member < 3; member++) {
            Calls.nonBlocking(broker().subscribe(
                                    SubscribeRequest.of("orders"),
                                    message -> Mono.fromRunnable(() -> received.add(text(message)))))
                    .subscribe();
        }

        for (int i = 0; i < 300; i++) {
            await(publisher.publish(message(i % 3 + "/" + i, Map.of(BrokerMessage.KEY, "customer " + i % 3))));
        }

        await().atMost(Calls.TIMEOUT).until(() -> received.size() == 300);
        for (int customer = 0; customer < 3; customer++) {
            String prefix = customer + "/";
            assertThat(received.stream().filter(text -> text.startsWith(prefix)))
                    .containsExactlyElementsOf(IntStream.iterate(customer, i -> i < 300, i -> i + 3)
                            .mapToObj(i -> prefix + i)
                            .toList());
        }
        assertThat(await(publisher.countWaiting("orders", ""))).isZero();
    }

    @Test
    void aMessageThatIsHandedBackReachesAnotherMemberWithThoseOfItsKey() {
        MessageBroker old = broker();
        await(old.createGroup("orders", ""));
        await(old.publish(message("first", Map.of(BrokerMessage.KEY, "ann"))));
        await(old.publish(message("second", Map.of(BrokerMessage.KEY, "ann"))));
        List<String> offered = new CopyOnWriteArrayList<>();
        Calls.nonBlocking(old.subscribe(SubscribeRequest.of("orders"), message -> {
                    offered.add(text(message));
                    return Mono.error(new HandBackException());
                }))
                .subscribe();
        await().atMost(Calls.TIMEOUT).until(() -> !offered.isEmpty());

        // For this one the pause is over. The clock of the other stands still.
        ShiftedClock later = new ShiftedClock();
        later.putForward(Duration.ofSeconds(2));
        List<String> received = new CopyOnWriteArrayList<>();
        Calls.nonBlocking(broker(later.time())
                        .subscribe(
                                SubscribeRequest.of("orders"),
                                message -> Mono.fromRunnable(() -> received.add(text(message)))))
                .subscribe();

        await().atMost(Calls.TIMEOUT).until(() -> received.size() == 2);
        assertThat(received).containsExactly("first", "second");
    }

    @Test
    void aMessageThatAStoppingSubscriberDoesNotTakeGetsNoBackOff() {
        MessageBroker broker = broker();
        await(broker.createGroup("orders", ""));
        await(broker.publish(message("older", Map.of())));
        Sinks.Empty<Void> stop = Sinks.empty();
        await(broker.subscribe(new SubscribeRequest("orders", "", Map.of(), 1, stop.asMono()), message -> {
            stop.tryEmitEmpty();
            return Mono.error(new NotTakenException());
        }));

        await(broker.publish(message("newer", Map.of())));
        List<String> received = new CopyOnWriteArrayList<>();
        Calls.nonBlocking(broker.subscribe(
                        SubscribeRequest.of("orders"), message -> Mono.fromRunnable(() -> received.add(text(message)))))
                .subscribe();

        // The clock stands still, so a back-off would never end.
        await().atMost(Calls.TIMEOUT).until(() -> received.size() == 2);
        assertThat(received).containsExactlyInAnyOrder("older", "newer");
    }

    @Test
    void aMessageWakesOnlyTheSubscribersOfItsTopic() {
        // Time stands still, and a subscriber plans its next poll after each look at the table.
        VirtualTimeScheduler timers = VirtualTimeScheduler.create();
        MessageBroker broker = broker(TimeSource.of(timers));
        Calls.nonBlocking(broker.subscribe(SubscribeRequest.of("invoices"), message -> Mono.empty()))
                .subscribe();
        await(broker.publish(message("first", Map.of())));
        long before = timers.getScheduledTaskCount();

        for (int i = 0; i < 20; i++) {
            await(broker.publish(message("next", Map.of())));
        }

        // The subscription may still have been setting its first timers.
        assertThat(timers.getScheduledTaskCount() - before).isLessThan(5);
    }

    @Test
    void theFirstGroupOfATopicGetsWhatWasPublishedBefore() {
        MessageBroker broker = broker();
        await(broker.publish(message("early", Map.of())));

        await(broker.createGroup("orders", "first"));
        await(broker.createGroup("orders", "second"));

        assertThat(await(broker.countWaiting("orders", "first"))).isEqualTo(1);
        assertThat(await(broker.countWaiting("orders", "second"))).isZero();
    }

    @Test
    void aMessageIsNotDeliveredAfterItsTimeToLive() {
        MessageBroker broker = broker();
        await(broker.createGroup("orders", ""));
        await(broker.publish(message("short", Map.of("ttlInSeconds", "5"))));
        await(broker.publish(message("long", Map.of())));

        clock.putForward(Duration.ofSeconds(6));

        assertThat(await(broker.peek("orders", "", 10)
                        .map(SqliteBrokerTests::text)
                        .collectList()))
                .containsExactly("long");
    }

    @Test
    void deadLettersOutliveTheRetention() {
        MessageBroker broker = broker();
        await(broker.createGroup("orders", ""));
        await(broker.createGroup("orders", Subscription.DEAD_LETTER_GROUP));
        await(broker.publish(message("old", Map.of())));

        clock.putForward(Duration.ofDays(8));
        MessageBroker next = broker();

        await().atMost(Calls.TIMEOUT).until(() -> Long.valueOf(0).equals(await(next.countWaiting("orders", ""))));
        assertThat(await(next.peek("orders", Subscription.DEAD_LETTER_GROUP, 10).collectList()))
                .extracting(SqliteBrokerTests::text)
                .containsExactly("old");
    }

    @Test
    void without_a_retention_a_message_waits_for_years() {
        retention = "";
        MessageBroker broker = broker();
        await(broker.publish(message("old", Map.of())));
        clock.putForward(Duration.ofDays(3650));

        MessageBroker next = broker();
        await(next.createGroup("orders", ""));

        await().atMost(Calls.TIMEOUT)
                .during(Duration.ofMillis(300))
                .until(() -> Long.valueOf(1).equals(await(next.countWaiting("orders", ""))));
    }

    @Test
    void messagesThatNobodyComesForAreDeletedAfterTheRetention() {
        MessageBroker broker = broker();
        await(broker.createGroup("orders", ""));
        await(broker.publish(message("old", Map.of())));

        clock.putForward(Duration.ofDays(8));
        MessageBroker next = broker();

        await().atMost(Calls.TIMEOUT).until(() -> Long.valueOf(0).equals(await(next.countWaiting("orders", ""))));
    }

    @Test
    void theMessagesOfAFailingKeyOutliveTheRetentionAndARestart() {
        MessageBroker broker = broker();
        await(broker.createGroup("orders", ""));
        await(broker.createGroup("orders", "gone"));
        for (String text : List.of("failing", "behind it")) {
            await(broker.publish(message(text, Map.of(BrokerMessage.KEY, "ann"))));
        }
        clock.putForward(Duration.ofDays(8));
        Sinks.Empty<Void> stop = Sinks.empty();
        await(broker.subscribe(new SubscribeRequest("orders", "", Map.of(), 1, stop.asMono()), message -> {
            stop.tryEmitEmpty();
            return Mono.error(new IllegalStateException("not now"));
        }));

        MessageBroker next = broker();

        await().atMost(Calls.TIMEOUT).until(() -> Long.valueOf(0).equals(await(next.countWaiting("orders", "gone"))));
        assertThat(await(next.countWaiting("orders", ""))).isEqualTo(2);
    }
}
