package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ConnectionFactory;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.rabbitmq.internal.PublishChannel.NoQueueException;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Publishes to one queue, and reads it. It has two connections, for the reason that {@link RabbitBroker} gives. Thread-safe. */
final class RabbitBinding implements InputBinding, OutputBinding {

    static final String CONTENT_TYPE = "text/plain";

    private static final Logger LOG = LoggerFactory.getLogger(RabbitBinding.class);

    /** For a prefetchCount of 0, with which the server would send the whole queue. */
    private static final int PREFETCH = 100;

    private final String displayName;
    private final TimeSource time;
    private final QueuePlan queue;
    private final String contentType;
    private final int prefetch;
    private final RabbitConnection publishing;
    private final RabbitConnection consuming;
    private final RabbitTopology topology;
    private final RabbitPublisher publisher;
    private final List<String> warnings;

    /** @throws InvalidComponentException if a field is invalid */
    RabbitBinding(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        RabbitSettings settings = RabbitSettings.ofBinding(metadata);
        ConnectionFactory connections = ServerAddress.connections(metadata, "host");
        this.displayName = context.displayName();
        this.time = context.time();
        this.queue = QueuePlan.ofBinding(metadata);
        this.contentType = Objects.requireNonNullElse(metadata.find("contentType"), CONTENT_TYPE);
        this.prefetch = settings.prefetch() == 0 ? PREFETCH : settings.prefetch();
        this.publishing = new RabbitConnection(connections, context.app().appId());
        this.consuming = new RabbitConnection(connections, context.app().appId());
        this.topology = new RabbitTopology(consuming, settings);
        this.publisher = new RabbitPublisher(publishing, new RabbitTopology(publishing, settings), settings, time);
        this.warnings = UnusedFields.ofTls(metadata, connections);
    }

    @Override
    public Mono<Void> init() {
        return ping().then(declareQueue())
                .onErrorMap(
                        error -> error.getCause() instanceof AuthenticationFailureException,
                        error -> new InvalidComponentException(
                                ErrorMessages.of(error) + " (check the user and password in 'host')"))
                .onErrorMap(RabbitConnection::isRefusedLogin, LoginRefusedException::new)
                .doOnSuccess(done -> warnings.forEach(warning -> LOG.warn("{}: {}", displayName, warning)));
    }

    /** On the connection that reads, since an exclusive queue has consumers only there. */
    private Mono<Void> declareQueue() {
        return consuming.call(() -> {
            topology.declareQueue(queue);
            return null;
        });
    }

    @Override
    public Mono<Void> ping() {
        return publishing.ping();
    }

    @Override
    public String address() {
        return publishing.address();
    }

    @Override
    public List<String> operations() {
        return List.of("create");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Mono.fromSupplier(() -> new Outgoing(
                        "",
                        queue.name(),
                        true,
                        MessageProperties.ofBinding(request.metadata(), contentType),
                        request.data()))
                .flatMap(message -> publisher
                        .publish(message)
                        // The queue is gone after its last consumer, or after a restart unless it is durable.
                        .onErrorResume(
                                NoQueueException.class, gone -> declareQueue().then(publisher.publish(message))))
                .onErrorMap(
                        IllegalArgumentException.class,
                        error -> BindingException.invalidRequest(ErrorMessages.of(error)))
                .then(Mono.empty());
    }

    /** One message at a time, as with Dapr. */
    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        return Consumption.run(new Consumption.Setup(
                topology,
                publisher,
                time,
                queue,
                new SubscribeRequest(queue.name(), "", Map.of(), 1, stop),
                DeliverySettings.of(1, 1, prefetch),
                prefetch,
                (envelope, properties) -> MessageProperties.readForBinding(properties),
                message -> handler.handle(new BindingEvent(message.data(), message.metadata()))
                        .then()));
    }

    @Override
    public Mono<Void> close() {
        return Mono.when(publishing.close(), consuming.close());
    }
}
