package dev.inlay.component.redis.internal;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.time.TimeSource;
import io.lettuce.core.Consumer;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Reads several topics on one connection, for one consumer name. The topics that wait for messages are in one blocking command. When
 * another topic needs the connection, {@code CLIENT UNBLOCK} ends that command, and it is sent again.
 *
 * <p>Invariant: a topic waits until the reply to the last command with that topic has come, so no message is given to a reader that has
 * left. Thread-safe.
 */
final class JointRead {

    private static final Logger LOG = LoggerFactory.getLogger(JointRead.class);

    /** A command that ends by its timeout after so many attempts to unblock it is behind a proxy with other client ids. */
    private static final int MAX_MISSES = 8;

    private static final Backoff UNBLOCK_BACKOFF = new Backoff(Duration.ofMillis(1), Duration.ofMillis(100), 2);

    private final RedisConnection connection;
    private final RedisConnection link;
    private final Consumer<String> consumer;
    private final Duration block;
    private final TimeSource time;

    private final Map<String, Wait> waits = new LinkedHashMap<>();

    /** Whether a command for the waits is in progress, or about to be sent. */
    private boolean isRunning;

    /** How many reads of a single topic are in progress. No command may block before them. */
    private int singleReads;

    /** Valid only while one command follows another without a failure, because a reconnect would go unnoticed between them. */
    private @Nullable Mono<Long> clientId;

    private volatile @Nullable Command current;
    private volatile boolean isRefused;

    /** @param mayHaveMore whether the topic is to be read alone next */
    record Page(List<StreamMessage<String, byte[]>> messages, boolean mayHaveMore) {

        static final Page NONE = new Page(List.of(), true);
    }

    private static final class Wait {

        private final String topic;
        private final int count;
        private final CompletableFuture<Page> page = new CompletableFuture<>();
        private boolean isWithdrawn;

        Wait(String topic, int count) {
            this.topic = topic;
            this.count = count;
        }
    }

    private static final class Command {

        private final List<Wait> waits;
        private final Mono<Long> clientId;

        /** Redis has one limit for all topics, and none may get more than it has room for. */
        private final int count;

        private boolean blocks;
        private volatile int misses;

        Command(List<Wait> waits, Mono<Long> clientId, boolean blocks) {
            this.waits = waits;
            this.clientId = clientId;
            this.count = waits.stream().mapToInt(wait -> wait.count).min().orElseThrow();
            this.blocks = blocks;
        }
    }

    /**
     * @param link another connection to the same server, which never blocks
     * @param block how long a command waits
     */
    JointRead(
            RedisConnection connection,
            RedisConnection link,
            Consumer<String> consumer,
            Duration block,
            TimeSource time) {
        this.connection = connection;
        this.link = link;
        this.consumer = consumer;
        this.block = block;
        this.time = time;
    }

    /** Finds out whether the user may unblock the connection, before anything waits for that. Never fails. */
    Mono<Void> probe() {
        return connection
                .clientId()
                .flatMap(link::unblock)
                .doOnError(RedisFailures::isRefusal, error -> refuse(RedisFailures.cause(error)))
                .onErrorComplete()
                .then();
    }

    /** Whether the server does not allow this way of reading. All waits then end without messages. */
    boolean isRefused() {
        return isRefused;
    }

    private void refuse(String reason) {
        isRefused = true;
        LOG.info("Subscriptions on Redis cannot share a connection, so each opens its own: {}", reason);
    }

    /** Reads one topic without waiting, with a limit and a failure of its own. */
    CompletableFuture<List<StreamMessage<String, byte[]>>> read(String topic, String after, int count) {
        synchronized (this) {
            singleReads++;
        }
        interrupt();
        return connection
                .readGroup(consumer, new XReadArgs().count(count), List.of(StreamOffset.from(topic, after)))
                .whenComplete((messages, error) -> endSingleRead());
    }

    private synchronized void endSingleRead() {
        singleReads--;
    }

    /** Waits for new messages of a topic that is not waiting yet. */
    CompletableFuture<Page> await(String topic, int count) {
        Wait wait = new Wait(topic, count);
        boolean wasRunning;
        synchronized (this) {
            waits.put(topic, wait);
            wasRunning = isRunning;
            isRunning = true;
        }
        if (wasRunning) {
            interrupt();
        } else {
            sendNext();
        }
        return wait.page;
    }

    /** Ends the wait of a topic soon. It still gets the messages that Redis has given to it. */
    void withdraw(String topic) {
        synchronized (this) {
            Wait wait = waits.get(topic);
            if (wait == null) {
                return;
            }
            wait.isWithdrawn = true;
        }
        interrupt();
    }

    private void sendNext() {
        List<Wait> over;
        Command command = null;
        XReadArgs arguments = new XReadArgs();
        synchronized (this) {
            over = waits.values().stream()
                    .filter(wait -> wait.isWithdrawn || isRefused)
                    .toList();
            over.forEach(wait -> waits.remove(wait.topic));
            isRunning = !waits.isEmpty();
            if (isRunning) {
                clientId = clientId == null ? connection.clientId().cache() : clientId;
                command = new Command(List.copyOf(waits.values()), clientId, singleReads == 0);
                if (command.blocks) {
                    arguments.block(block);
                }
            } else {
                clientId = null;
            }
            current = command;
        }
        if (command != null) {
            send(command, arguments.count(command.count));
        }
        over.forEach(wait -> wait.page.complete(Page.NONE));
    }

    private void send(Command command, XReadArgs arguments) {
        List<StreamOffset<String>> topics = command.waits.stream()
                .map(wait -> StreamOffset.lastConsumed(wait.topic))
                .toList();
        command.clientId
                .flatMap(id -> Mono.fromFuture(connection.readGroup(consumer, arguments, topics)))
                .subscribe(messages -> received(command, messages), error -> failed(command, error));
    }

    private void received(Command command, List<StreamMessage<String, byte[]>> messages) {
        if (messages.isEmpty() && command.misses >= MAX_MISSES) {
            refuse("CLIENT UNBLOCK has no effect");
        }
        Map<String, List<StreamMessage<String, byte[]>>> byTopic = new HashMap<>();
        for (StreamMessage<String, byte[]> message : messages) {
            byTopic.computeIfAbsent(message.getStream(), topic -> new ArrayList<>())
                    .add(message);
        }
        List<Wait> served = command.waits.stream()
                .filter(wait -> byTopic.containsKey(wait.topic))
                .toList();
        end(served);
        for (Wait wait : served) {
            List<StreamMessage<String, byte[]>> own = byTopic.getOrDefault(wait.topic, List.of());
            wait.page.complete(new Page(own, own.size() >= command.count));
        }
        // Only now, so that it has the topics that wait again at once.
        sendNext();
    }

    /** One topic can fail the command for all. Each is then read alone, so that only that one gets the failure. */
    private void failed(Command command, Throwable error) {
        boolean isGroupGone = RedisFailures.isGroupGone(error);
        boolean isRefusal = !isGroupGone && RedisFailures.isRefusal(error);
        if (isRefusal) {
            refuse(RedisFailures.cause(error));
        }
        synchronized (this) {
            clientId = null;
        }
        end(command.waits);
        for (Wait wait : command.waits) {
            if (isGroupGone || isRefusal) {
                wait.page.complete(Page.NONE);
            } else {
                wait.page.completeExceptionally(error);
            }
        }
        sendNext();
    }

    private synchronized void end(List<Wait> ended) {
        current = null;
        ended.forEach(wait -> waits.remove(wait.topic));
    }

    private void interrupt() {
        Command command;
        synchronized (this) {
            command = current;
            if (command == null || !command.blocks) {
                return;
            }
            command.blocks = false;
        }
        unblock(command, 1);
    }

    /** Tries until the command has ended: on its own connection, it may reach the server later than this. */
    private void unblock(Command command, int attempt) {
        command.clientId
                .flatMap(link::unblock)
                .onErrorReturn(RedisFailures::isRefusal, false)
                .doOnNext(isUnblocked -> command.misses = isUnblocked ? 0 : command.misses + 1)
                .onErrorReturn(false)
                .filter(isUnblocked -> !isUnblocked && command.equals(current))
                .flatMap(missed -> Mono.delay(UNBLOCK_BACKOFF.after(attempt), time.scheduler()))
                .filter(elapsed -> command.equals(current))
                .subscribe(elapsed -> unblock(command, attempt + 1), error -> {});
    }
}
