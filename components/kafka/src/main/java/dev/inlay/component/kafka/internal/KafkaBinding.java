package dev.inlay.component.kafka.internal;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Publishes to one topic and reads others, through a {@link KafkaBroker}: Dapr's binding has the records of its broker. Thread-safe. */
final class KafkaBinding implements InputBinding, OutputBinding {

    static final String TOPICS = "topics";
    static final String PUBLISH_TOPIC = "publishTopic";

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBinding.class);

    private final String displayName;
    private final KafkaBroker broker;
    private final boolean retries;
    private final List<String> topics;
    private final @Nullable String publishTopic;
    private final Sinks.Empty<Void> closed = Sinks.empty();

    KafkaBinding(ComponentContext context, KafkaSettings settings) {
        this.displayName = context.displayName();
        this.broker = new KafkaBroker(context.time(), settings);
        this.retries = settings.retries();
        this.topics = Arrays.stream(
                        Objects.requireNonNullElse(context.metadata().find(TOPICS), "")
                                .split(",", -1))
                .map(String::strip)
                .filter(topic -> !topic.isEmpty())
                .distinct()
                .toList();
        this.publishTopic = context.metadata().find(PUBLISH_TOPIC);
    }

    @Override
    public Mono<Void> init() {
        return broker.init()
                .onErrorMap(
                        LoginRefusedException::isCauseOf,
                        error -> new InvalidComponentException(ErrorMessages.of(error)));
    }

    @Override
    public Mono<Void> ping() {
        return broker.ping();
    }

    @Override
    public String address() {
        return broker.address();
    }

    @Override
    public List<String> operations() {
        return List.of("create");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        if (publishTopic == null) {
            return Mono.error(
                    BindingException.invalidRequest(
                            "the binding has no topic to publish to (expected: the metadata field 'publishTopic' in its manifest)"));
        }
        return broker.publish(new BrokerMessage(publishTopic, request.data(), request.metadata()))
                .onErrorMap(
                        error -> error instanceof IllegalArgumentException
                                || error.getCause() instanceof RecordTooLargeException,
                        error -> BindingException.invalidRequest(ErrorMessages.of(error)))
                .then(Mono.empty());
    }

    @Override
    public boolean redelivers() {
        return retries;
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        if (topics.isEmpty()) {
            return Mono.firstWithSignal(stop, closed.asMono())
                    .doFirst(() -> LOG.warn("{}: nothing is read, because the manifest has no 'topics'", displayName));
        }
        MessageHandler events = message -> handler.handle(new BindingEvent(message.data(), message.metadata()))
                .then();
        return Mono.when(topics.stream()
                .map(topic -> broker.subscribe(new SubscribeRequest(topic, "", Map.of(), 1, stop), events))
                .toList());
    }

    @Override
    public Mono<Void> close() {
        return broker.close().doFirst(closed::tryEmitEmpty);
    }
}
