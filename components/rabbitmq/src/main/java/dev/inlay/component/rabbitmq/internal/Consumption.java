package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.inlay.component.rabbitmq.internal.Unsettled.Entry;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * One subscription: a channel whose deliveries go to a {@link DeliveryEngine}. When the channel is closed, the server delivers the
 * unsettled messages again.
 *
 * <p>Messages that wait for a retry use up the prefetch of their consumer, which cannot be changed. So that other keys go on, a
 * new consumer on the same channel takes its place. With a single active consumer that would hand the queue to another instance
 * while this one holds messages; there the subscription starts again with a larger prefetch.
 */
final class Consumption {

    private static final Logger LOG = LoggerFactory.getLogger(Consumption.class);

    private static final Duration TICK = Duration.ofSeconds(2);

    /**
     * What a subscription consists of.
     *
     * @param prefetch how many unsettled messages the server gives to one consumer
     * @param metadata reads that of a message
     */
    record Setup(
            RabbitTopology topology,
            RabbitPublisher publisher,
            TimeSource time,
            QueuePlan queue,
            SubscribeRequest request,
            DeliverySettings delivery,
            int prefetch,
            BiFunction<Envelope, BasicProperties, Map<String, String>> metadata,
            MessageHandler handler) {}

    private final Setup setup;
    private final RabbitConnection connection;
    private final RabbitSettings settings;
    private final DeliverySettings delivery;
    private final Handling handling;
    private final DeliveryEngine<Entry> engine;
    private final Sinks.Empty<Void> lost = Sinks.empty();
    private final Disposable.Composite background = Disposables.composite();
    private final AtomicBoolean isCheckDue = new AtomicBoolean();

    /** The prefetch to start again with; 0 if the subscription is not to start again. */
    private volatile int nextPrefetch;

    // These belong to tasks of the connection.
    private @Nullable Consumption previous;
    private @Nullable Channel channel;
    private @Nullable Unsettled unsettled;
    private @Nullable QuorumReturns returns;
    private String consumer = "";
    private int prefetch;
    private boolean wasBlocked;

    private Consumption(Setup setup, @Nullable Consumption previous) {
        this.setup = setup;
        this.previous = previous;
        this.connection = setup.topology().connection();
        this.settings = setup.topology().settings();
        this.delivery = setup.delivery();
        this.prefetch = Math.max(previous == null ? 0 : previous.nextPrefetch, setup.prefetch());
        this.handling =
                new Handling(settings, setup.request(), setup.handler(), setup.time(), this::settle, this::changed);
        this.engine = new DeliveryEngine<>(
                delivery, handling, handling::handle, setup.time(), setup.time().scheduler()::schedule);
    }

    /** Ends when the subscription was stopped and its handlers have finished, or fails when the connection is lost. */
    static Mono<Void> run(Setup setup) {
        // A loop, since a recursion would keep each former consumption and its messages in memory.
        return Mono.usingWhen(
                Mono.fromSupplier(() -> new AtomicReference<>(new Consumption(setup, null))),
                current -> Mono.defer(
                                () -> Objects.requireNonNull(current.get()).deliver())
                        .repeat(() -> Objects.requireNonNull(current.get()).startAgain(current))
                        .then(),
                current -> setup.topology().connection().call(() -> {
                    Objects.requireNonNull(current.get()).close();
                    return null;
                }));
    }

    /** Puts the successor in the place of this one, if there is to be one. */
    private boolean startAgain(AtomicReference<Consumption> current) {
        if (nextPrefetch == 0 || handling.isStopping()) {
            return false;
        }
        current.set(new Consumption(setup, this));
        return true;
    }

    private Mono<Void> deliver() {
        background.add(setup.request().stop().subscribe(done -> {}, error -> {}, handling::stop));
        execute(() -> {
            start();
            // Only now, or an auto-delete queue would be without a consumer.
            closePrevious();
        });
        return Mono.firstWithSignal(lost.asMono(), engine.run());
    }

    private interface Task {
        void run() throws IOException;
    }

    /** Runs a task of the connection, unless the subscription has ended. Its failure ends the subscription. */
    private void execute(Task task) {
        connection.execute(() -> {
            try {
                if (!background.isDisposed()) {
                    task.run();
                }
            } catch (IOException | RuntimeException e) {
                background.dispose();
                lost.tryEmitError(RabbitConnection.explained(e));
            }
        });
    }

    private void start() throws IOException {
        setup.topology().declareQueue(setup.queue());
        Channel opened = connection.open().createChannel();
        channel = opened;
        opened.addShutdownListener(this::ended);
        unsettled = new Unsettled(opened, setup.time());
        returns = connection.hasVersion(4, 0) ? new QuorumReturns() : null;
        consume(prefetch);
        background.add(setup.request()
                .stop()
                .subscribe(done -> {}, error -> {}, () -> execute(() -> opened.basicCancel(consumer))));
        long tick = Math.min(TICK.toMillis(), settings.consumerTimeout().toMillis() / 10);
        background.add(Mono.delay(Duration.ofMillis(tick), setup.time().scheduler())
                .repeat()
                .subscribe(number -> execute(this::tick)));
    }

    private void consume(int count) throws IOException {
        Channel open = Objects.requireNonNull(channel);
        open.basicQos(count);
        consumer = open.basicConsume(setup.queue().name(), false, new Receiver(open));
        prefetch = count;
    }

    /** Returns what is not settled to the queue. */
    private void close() throws IOException {
        background.dispose();
        closePrevious();
        if (channel != null) {
            channel.abort();
        }
    }

    private void closePrevious() throws IOException {
        Consumption former = previous;
        previous = null;
        if (former != null) {
            former.close();
        }
    }

    private void ended(ShutdownSignalException signal) {
        boolean isOwn = signal.isInitiatedByApplication() && !signal.isHardError();
        if (!isOwn) {
            lost.tryEmitError(RabbitConnection.explained(signal));
        }
    }

    private Unsettled unsettled() {
        return Objects.requireNonNull(unsettled);
    }

    private void settle(Entry entry, Settlement settlement) {
        execute(() -> unsettled().settle(entry, settlement));
    }

    private void tick() throws IOException {
        // A quorum queue outlives its consumers, and would count the renewals.
        if (!setup.queue().isQuorum()) {
            unsettled().renew(settings.consumerTimeout().multipliedBy(4).dividedBy(5));
        }
        // A larger prefetch suited the messages that failed; later ones may be larger.
        if (wasBlocked && prefetch > setup.prefetch() && engine.held() == 0) {
            restart(setup.prefetch());
        }
        // Also for a key whose handler is slow, and has not failed.
        fetchMore();
    }

    private void changed() {
        if (engine.blocked() > 0 && isCheckDue.compareAndSet(false, true)) {
            execute(() -> {
                isCheckDue.set(false);
                wasBlocked = true;
                fetchMore();
            });
        }
    }

    private void fetchMore() throws IOException {
        if (settings.isSingle()
                || handling.isStopping()
                || unsettled().count(consumer) < prefetch
                || !engine.hasFreeSlot()) {
            return;
        }
        if (setup.queue().hasSingleActiveConsumer()) {
            widen();
            return;
        }
        int count = Math.min(setup.prefetch(), engine.room());
        if (count > 0) {
            // The full consumer gets nothing meanwhile, since only this thread settles. So the order is kept.
            String full = consumer;
            consume(count);
            Objects.requireNonNull(channel).basicCancel(full);
        }
    }

    /** Starts again with as many messages as fit into the window, if they are like those in it. */
    private void widen() {
        long usedBytes = Math.max(1, delivery.maxBytes() - engine.freeBytes());
        long fitting = Math.min(
                RabbitSettings.MAX_PREFETCH, (long) ((double) delivery.maxBytes() / usedBytes * engine.held()));
        if (engine.blocked() >= prefetch / 2 && fitting >= 2L * prefetch) {
            restart((int) fitting);
        }
    }

    private void restart(int newPrefetch) {
        nextPrefetch = newPrefetch;
        engine.stop();
    }

    private void received(String receiver, Envelope envelope, BasicProperties properties, byte[] body) {
        Map<String, String> metadata = setup.metadata().apply(envelope, properties);
        BrokerMessage message = new BrokerMessage(setup.request().topic(), body, metadata);
        Entry entry = unsettled().add(receiver, envelope.getDeliveryTag(), envelope.isRedeliver(), message);
        if (entry == null) {
            return;
        }
        if (returns != null && returns.mustMove(properties, message.key())) {
            move(
                    entry,
                    new Outgoing("", setup.queue().name(), true, MessageProperties.ofCopy(envelope, properties), body));
        } else {
            engine.add(entry);
        }
    }

    private void move(Entry entry, Outgoing copy) {
        setup.publisher()
                .publish(copy)
                .subscribe(
                        done -> {},
                        error -> {
                            LOG.warn(
                                    "A message is close to the delivery limit of queue {}, and cannot be moved to its end: {}",
                                    setup.queue().name(),
                                    ErrorMessages.of(error));
                            entry.pin();
                            engine.add(entry);
                        },
                        () -> settle(entry, Settlement.ACKNOWLEDGE));
    }

    /** Called by the client on its own threads, one call after the other. */
    private final class Receiver extends DefaultConsumer {

        Receiver(Channel channel) {
            super(channel);
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, BasicProperties properties, byte[] body) {
            execute(() -> received(tag, envelope, properties, body));
        }

        @Override
        public void handleCancelOk(String tag) {
            execute(() -> {
                if (tag.equals(consumer)) {
                    engine.drain();
                }
            });
        }

        @Override
        public void handleCancel(String tag) {
            lost.tryEmitError(new IOException("the queue was deleted, or its server was stopped"));
        }
    }
}
