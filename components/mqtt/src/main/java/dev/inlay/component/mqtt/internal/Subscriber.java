package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.datatypes.MqttTopicFilter;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** One subscription of a session. A server redelivers only on a new connection, so a message that fails is retried here. */
final class Subscriber implements EventSource<Received> {

    private static final Logger LOG = LoggerFactory.getLogger(Subscriber.class);

    /**
     * @param isOrdered whether the messages of a topic are handled one after the other. MQTT 3 cannot carry any other key
     * @param retries whether a message whose handler failed is delivered again
     * @param unsubscribes whether the server is to keep no messages after the subscription has ended
     */
    record Terms(
            MqttTopicFilter filter,
            DeliverySettings delivery,
            boolean isOrdered,
            boolean retries,
            boolean unsubscribes) {

        private static final int CONCURRENCY = 100;
        private static final String UNSUBSCRIBES = "unsubscribeOnClose";

        /** @throws IllegalArgumentException if the topic or the metadata of the subscription is invalid */
        static Terms of(String topic, int batchSize, Map<String, String> metadata, MqttSettings settings) {
            return new Terms(
                    MqttTopicFilter.of(topic),
                    DeliverySettings.of(CONCURRENCY, batchSize, CONCURRENCY).overriddenBy(metadata),
                    !metadata.containsKey(DeliverySettings.CONCURRENCY),
                    settings.qos() > 0,
                    settings.cleanSession()
                            || BooleanText.ofMetadata(UNSUBSCRIBES, metadata.getOrDefault(UNSUBSCRIBES, "")));
        }
    }

    private final MqttSession session;
    private final Terms terms;
    private final DeliveryEngine<Received> engine;
    private volatile boolean isStopping;

    Subscriber(MqttSession session, Terms terms, Function<Received, Mono<Void>> handler, TimeSource time) {
        this.session = session;
        this.terms = terms;
        this.engine = new DeliveryEngine<>(terms.delivery(), this, handler, time, time.scheduler()::schedule);
    }

    Terms terms() {
        return terms;
    }

    Mono<Void> run(Mono<Void> stop) {
        Mono<Void> draining = stop.onErrorComplete()
                .then(Mono.fromRunnable(() -> {
                    isStopping = true;
                    engine.drain();
                }))
                .then(Mono.never());
        return Mono.firstWithSignal(session.subscribe(terms.filter()), draining, engine.run());
    }

    Mono<Void> leave() {
        return Mono.defer(() -> session.leave(this));
    }

    boolean accepts(Received received) {
        return !isStopping && terms.filter().matches(received.message.getTopic());
    }

    void add(Received received) {
        engine.add(received);
    }

    @Override
    public @Nullable String key(Received received) {
        return terms.isOrdered() || terms.delivery().concurrency() == 1 ? received.topic() : null;
    }

    @Override
    public long size(Received received) {
        return received.size;
    }

    @Override
    public void acknowledge(Received received) {
        session.finish(received);
    }

    @Override
    public AfterFailure failed(Received received, Throwable error) {
        if (terms.retries()) {
            return AfterFailure.RETRY;
        }
        LOG.warn(
                "A message of topic {} is given up because its handler failed, and qos is 0: {}",
                terms.filter(),
                ErrorMessages.of(error));
        session.finish(received);
        return AfterFailure.SKIP;
    }
}
