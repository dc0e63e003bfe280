package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.datatypes.MqttTopicFilter;
import com.hivemq.client.mqtt.lifecycle.MqttClientDisconnectedContext;
import com.hivemq.client.mqtt.mqtt3.Mqtt3AsyncClient;
import com.hivemq.client.mqtt.mqtt3.exceptions.Mqtt3ConnAckException;
import com.hivemq.client.mqtt.mqtt3.exceptions.Mqtt3SubAckException;
import com.hivemq.client.mqtt.mqtt3.message.connect.connack.Mqtt3ConnAckReturnCode;
import com.hivemq.client.mqtt.mqtt3.message.publish.Mqtt3Publish;
import dev.inlay.component.PermanentFailure;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import io.reactivex.disposables.CompositeDisposable;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * One connection. It is not opened again, so nothing that the client remembers of it can be applied to another one. Thread-safe.
 */
final class MqttConnection {

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

    /** The server has answered, and has refused the connection. */
    static final class RefusedException extends IOException implements PermanentFailure {

        private final boolean isPermanent;

        RefusedException(String message, boolean isPermanent) {
            super(message);
            this.isPermanent = isPermanent;
        }

        @Override
        public boolean isPermanent() {
            return isPermanent;
        }
    }

    private final MqttSettings settings;
    private final TimeSource time;
    private final String clientId;
    private final Mqtt3AsyncClient client;
    private final CompositeDisposable receiving = new CompositeDisposable();
    private final Disposable.Swap keepingAlive = Disposables.swap();
    private final Sinks.Empty<Void> opened = Sinks.empty();
    private final Sinks.One<IOException> end = Sinks.one();
    private volatile boolean hasEnded;
    private volatile boolean isClosing;
    private volatile boolean isDropped;
    private volatile @Nullable ClientChannel channel;

    MqttConnection(MqttServer server, MqttSettings settings, TimeSource time, String clientId) {
        this.settings = settings;
        this.time = time.uncontrolled();
        this.clientId = clientId;
        this.client = server.client(clientId)
                .addConnectedListener(connected -> connected())
                .addDisconnectedListener(this::disconnected)
                .buildAsync();
    }

    /**
     * Begins to connect. To be called once.
     *
     * @param previous the end of an earlier connection with this client id, which could otherwise replace this one
     * @param receiver gets all messages on the client's thread, and acknowledges them; null for a connection without session
     */
    void open(Mono<Void> previous, @Nullable Consumer<Mqtt3Publish> receiver) {
        // Creating the event loop opens files.
        previous.then(call(() -> connect(receiver)).subscribeOn(Schedulers.boundedElastic()))
                .subscribe(reply -> opened.tryEmitEmpty(), error -> {
                    IOException failure = notOpened(error);
                    ended(failure);
                    opened.tryEmitError(failure);
                });
    }

    private CompletableFuture<?> connect(@Nullable Consumer<Mqtt3Publish> receiver) {
        if (receiver != null) {
            // For the whole connection: the client acknowledges a message that has no receiver.
            receiving.add(client.toRx()
                    .publishes(MqttGlobalPublishFilter.ALL, true)
                    .subscribe(receiver::accept, sessionEnd -> drop()));
        }
        return client.connectWith()
                .cleanSession(receiver == null || settings.cleanSession())
                .keepAlive(settings.keepAliveSeconds())
                .send();
    }

    private void connected() {
        ClientChannel open = new ClientChannel(client);
        channel = open;
        if (isDropped) {
            // The drop has found no channel to close, and this connection would displace its successor.
            open.close();
            return;
        }
        Duration interval = Duration.ofSeconds(settings.keepAliveSeconds()).dividedBy(3);
        keepingAlive.update(
                Mono.delay(interval, time.detachedScheduler()).repeat().subscribe(tick -> open.keepAliveIfPaused()));
    }

    private void disconnected(MqttClientDisconnectedContext context) {
        if (channel == null) {
            return;
        }
        ended(
                isClosing
                        ? closed()
                        : new IOException("the connection to the MQTT server at " + settings.url() + " is lost: "
                                + reason(context.getCause()) + " (a server also closes it when another client connects"
                                + " with the same id, '" + clientId + "')"));
    }

    private void ended(IOException cause) {
        hasEnded = true;
        receiving.dispose();
        keepingAlive.dispose();
        end.tryEmitValue(cause);
    }

    static IOException closed() {
        return new IOException("the connection to the MQTT server has been closed");
    }

    private IOException notOpened(Throwable error) {
        if (!(error instanceof Mqtt3ConnAckException refusal)) {
            return new IOException("cannot connect to the MQTT server at " + settings.url() + ": " + reason(error));
        }
        Mqtt3ConnAckReturnCode code = refusal.getMqttMessage().getReturnCode();
        String reason = switch (code) {
            case BAD_USER_NAME_OR_PASSWORD, NOT_AUTHORIZED ->
                "not authorized (check the user and password in 'url', and the client certificate)";
            case IDENTIFIER_REJECTED -> "the id is not allowed (set 'consumerID' and 'producerID')";
            case UNSUPPORTED_PROTOCOL_VERSION -> "it does not speak MQTT 3.1.1";
            default -> "it is unavailable";
        };
        return new RefusedException(
                "the MQTT server at " + settings.url() + " has refused client '" + clientId + "': " + reason,
                code != Mqtt3ConnAckReturnCode.SERVER_UNAVAILABLE);
    }

    private static String reason(Throwable error) {
        return ErrorMessages.of(ErrorMessages.rootCause(error));
    }

    Mono<Void> whenOpen() {
        return opened.asMono();
    }

    /** Fails with the cause when the connection has ended, or could not be opened. */
    Mono<Void> whenEnded() {
        // A new exception for each, since Reactor adds to those that it passes on.
        return end.asMono().flatMap(cause -> Mono.error(new IOException(cause.getMessage())));
    }

    boolean isUsable() {
        return !hasEnded && !isClosing && !isDropped;
    }

    private MqttQos qos() {
        return Objects.requireNonNull(MqttQos.fromCode(settings.qos()));
    }

    /** Completes when the server has acknowledged the message; with QoS 0, when it is written. */
    Mono<Void> publish(String topic, byte[] payload, boolean retain) {
        return whenOpen()
                .then(call(() -> client.publishWith()
                                .topic(topic)
                                .payload(payload)
                                .qos(qos())
                                .retain(retain)
                                .send())
                        .onErrorMap(error -> new IOException("the MQTT server at " + settings.url()
                                + " has not confirmed the message: " + reason(error))))
                .then();
    }

    /** Subscribes, and fails when the connection ends. Never completes. */
    Mono<Void> subscribe(MqttTopicFilter filter) {
        Mono<Void> refusal = whenOpen()
                .then(call(() -> client.subscribeWith()
                                .topicFilter(filter)
                                .qos(qos())
                                .send())
                        // The end of the connection has a better reason.
                        .onErrorComplete(error -> !(error instanceof Mqtt3SubAckException))
                        .onErrorMap(error -> new IOException(
                                "the MQTT server has refused the subscription to " + filter + " (check its ACL)")))
                .then(Mono.never());
        return Mono.firstWithSignal(refusal, whenEnded());
    }

    /** Never fails. */
    Mono<Void> unsubscribe(MqttTopicFilter filter) {
        return call(() -> client.unsubscribeWith().topicFilter(filter).send())
                .then()
                .timeout(CLOSE_LIMIT, time.scheduler())
                .onErrorComplete();
    }

    void setReading(boolean isReading) {
        ClientChannel open = channel;
        if (open != null) {
            open.setReading(isReading);
        }
    }

    /** Ends the connection without a word. The client reports the end later, and no new call must get the connection until then. */
    void drop() {
        isDropped = true;
        ClientChannel open = channel;
        if (open != null) {
            open.close();
        }
    }

    /** Disconnects behind the acknowledgements that have been given. The result never fails, and need not be subscribed to. */
    Mono<Void> close() {
        isClosing = true;
        whenOpen()
                .then(Mono.defer(() -> call(client::disconnect).timeout(CLOSE_LIMIT, time.scheduler())))
                .subscribe(done -> {}, error -> drop());
        return end.asMono().then().timeout(CLOSE_LIMIT, Mono.empty(), time.scheduler());
    }

    /** A cancellation reaches only the copy, so the call goes on, and Reactor does not log its later failure as a dropped error. */
    private static Mono<Object> call(Supplier<CompletableFuture<?>> call) {
        return Mono.defer(() -> Mono.fromFuture(call.get().copy()));
    }
}
