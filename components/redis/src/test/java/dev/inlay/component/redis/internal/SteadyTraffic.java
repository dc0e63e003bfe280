package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An application that saves, publishes and receives all the time. Its keys and its topic have one hash tag. */
final class SteadyTraffic implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(10);

    final StateStore store;
    final BrokerClient client;
    private final String topic;
    private final List<String> saved = new CopyOnWriteArrayList<>();
    private final List<String> published = new CopyOnWriteArrayList<>();
    private final Disposable.Composite running = Disposables.composite();

    SteadyTraffic(String tag, String address, String... metadata) {
        Map<String, String> fields = new HashMap<>(Map.of("redisHost", address));
        for (int i = 0; i < metadata.length; i += 2) {
            fields.put(metadata[i], metadata[i + 1]);
        }
        topic = "{" + tag + "}";
        store = TestRedis.store(fields);
        Calls.await(store.init());
        client = BrokerClient.open(address, metadata).subscribe(topic);
        repeat(saved, text -> store.set(new StoreSet(topic + text, StateValue.raw(text.getBytes(UTF_8)))));
        repeat(published, text -> client.broker().publish(new BrokerMessage(topic, text.getBytes(UTF_8), Map.of())));
        awaitService();
    }

    private void repeat(List<String> confirmed, Function<String, Mono<Void>> write) {
        running.add(Flux.range(0, Integer.MAX_VALUE)
                .map(String::valueOf)
                .concatMap(text -> Mono.delay(PAUSE)
                        .then(Mono.defer(() -> write.apply(text)))
                        .thenReturn(text)
                        .onErrorComplete())
                .subscribe(confirmed::add));
    }

    /** How many writes have been confirmed. */
    record Position(int saves, int events) {}

    Position position() {
        return new Position(saved.size(), published.size());
    }

    /** Waits until new saves and events are confirmed, these events are delivered, and both components are healthy. */
    void awaitService() {
        Position start = position();
        await("saves, events and deliveries")
                .atMost(Calls.TIMEOUT)
                .pollInterval(PAUSE)
                .until(() -> saved.size() > start.saves() + 10
                        && published.size() > start.events() + 10
                        && client.received.contains(published.get(start.events() + 10)));
        await("health").atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            Calls.await(store.ping());
            Calls.await(client.broker().ping());
        });
    }

    /** Every save that was confirmed between two positions can be read, and every such event is delivered. */
    void assertKept(Position from, Position to) {
        List<String> lost = List.copyOf(saved).subList(from.saves(), to.saves()).stream()
                .filter(text -> Calls.await(store.get(new StoreGet(topic + text))) == null)
                .toList();
        assertThat(lost).as("lost saves").isEmpty();
        List<String> events = List.copyOf(published).subList(from.events(), to.events());
        await("all events")
                .atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(client.received).containsAll(events));
    }

    @Override
    public void close() {
        running.dispose();
        client.close();
        Calls.await(store.close());
    }
}
