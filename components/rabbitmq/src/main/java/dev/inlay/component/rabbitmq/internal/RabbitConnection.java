package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.inlay.internal.failure.BrokerException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.BlockingThreads;
import java.io.IOException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A connection to RabbitMQ with a thread that uses it. RabbitMQ's client blocks its callers, so its methods are called by tasks
 * on this thread only, one after the other. The connection is opened when a task needs it, and again after it was lost.
 */
final class RabbitConnection {

    private static final Logger LOG = LoggerFactory.getLogger(RabbitConnection.class);
    private static final int CLOSE_MILLIS = 5_000;
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");
    private static final Set<Integer> PERMANENT_REJECTIONS =
            Set.of(AMQP.ACCESS_REFUSED, AMQP.PRECONDITION_FAILED, AMQP.CONTENT_TOO_LARGE);

    private final ConnectionFactory factory;
    private final String name;
    private final Scheduler thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    /** Why the server accepts no messages; null if it does. */
    private volatile @Nullable String refusal;

    private @Nullable Connection connection;
    private boolean isClosed;

    /** @param name what the server shows for the connection */
    RabbitConnection(ConnectionFactory factory, String name) {
        this.factory = factory;
        this.name = name;
        this.thread = BlockingThreads.create(1, "inlay-rabbitmq");
    }

    /** Runs a task, which handles its failures itself. */
    void execute(Runnable task) {
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            try {
                thread.schedule(this::runAll);
            } catch (RejectedExecutionException closed) {
                // Without a connection, no task blocks.
                runAll();
            }
        }
    }

    private void runAll() {
        int done;
        do {
            done = 0;
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                done++;
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.error("A call of RabbitMQ's client failed", e);
                }
            }
        } while (waiting.addAndGet(-done) > 0);
    }

    /** Completes with the result of a task. */
    <T> Mono<T> call(Callable<@Nullable T> task) {
        return Mono.create(sink -> execute(() -> {
            try {
                sink.success(task.call());
            } catch (Exception e) {
                sink.error(explained(e));
            }
        }));
    }

    /** Heartbeats tell whether an open connection still works. */
    Mono<Void> ping() {
        return Mono.defer(() -> {
            // Not as a task: the thread of a blocked connection can be stuck in a write.
            IOException blocked = refusal();
            return blocked != null
                    ? Mono.error(blocked)
                    : call(() -> {
                        open();
                        return null;
                    });
        });
    }

    /** To be called by tasks. */
    Connection open() throws IOException {
        if (isClosed) {
            throw new IOException("the component is closed");
        }
        Connection current = connection;
        if (current == null || !current.isOpen()) {
            refusal = null;
            try {
                current = factory.newConnection(name);
            } catch (IOException | TimeoutException e) {
                String reason = e instanceof TimeoutException ? "no answer" : ErrorMessages.of(explained(e));
                throw new IOException("cannot connect to RabbitMQ at " + address() + ": " + reason, e);
            }
            current.addBlockedListener(reason -> refusal = reason, () -> refusal = null);
            current.addShutdownListener(this::ended);
            if (connection != null) {
                LOG.info("Connected to RabbitMQ at {} again", address());
            }
            connection = current;
        }
        return current;
    }

    private void ended(ShutdownSignalException end) {
        refusal = null;
        if (!end.isInitiatedByApplication()) {
            LOG.warn("The connection to RabbitMQ at {} is lost: {}", address(), ErrorMessages.of(explained(end)));
        }
    }

    /** The server as host and port. */
    String address() {
        return factory.getHost() + ":" + factory.getPort();
    }

    /** Null unless the server has blocked the connection because of a memory or disk alarm. */
    @Nullable IOException refusal() {
        String reason = refusal;
        return reason == null ? null : new IOException("RabbitMQ accepts no messages at the moment: " + reason);
    }

    /** Whether the server has this version or a later one. To be called by tasks. */
    boolean hasVersion(int major, int minor) throws IOException {
        Matcher version =
                VERSION.matcher(String.valueOf(open().getServerProperties().get("version")));
        if (!version.lookingAt()) {
            return true;
        }
        int actual = Integer.parseInt(version.group(1));
        return actual > major || (actual == major && Integer.parseInt(version.group(2)) >= minor);
    }

    /**
     * Does something on a channel of its own, because the server closes the channel when it rejects a declaration. To be
     * called by tasks.
     */
    void onChannel(ChannelTask task) throws IOException {
        Channel channel = open().createChannel();
        try {
            task.run(channel);
        } catch (IOException e) {
            String reason = ErrorMessages.of(explained(e));
            if (!reason.contains("inequivalent arg")) {
                throw e;
            }
            // Messages are waiting there, perhaps, or other applications use it.
            LOG.warn("An exchange or queue exists with other settings, and is used as it is: {}", reason);
        } finally {
            channel.abort();
        }
    }

    interface ChannelTask {
        void run(Channel channel) throws IOException;
    }

    /** Whether the server has rejected a call and closed the channel, but not the connection. */
    static boolean isRejection(Throwable error) {
        ShutdownSignalException signal = signal(error);
        return signal != null && !signal.isHardError();
    }

    /** Whether {@link #open} has failed because the server refuses the user, the password or the virtual host. */
    static boolean isRefusedLogin(Throwable error) {
        Throwable cause = error.getCause();
        ShutdownSignalException signal = cause == null ? null : signal(cause);
        return cause instanceof AuthenticationFailureException
                || (signal != null
                        && signal.getReason() instanceof AMQP.Connection.Close close
                        && close.getReplyCode() == AMQP.NOT_ALLOWED);
    }

    /** Whether the server has rejected a call because its queue or exchange does not exist. */
    static boolean isNotFound(Throwable error) {
        ShutdownSignalException signal = signal(error);
        return signal != null
                && signal.getReason() instanceof AMQP.Channel.Close close
                && close.getReplyCode() == AMQP.NOT_FOUND;
    }

    /** Like {@link #explained}, and not retryable if the server would reject the same call again. */
    static Throwable classified(Throwable error) {
        ShutdownSignalException signal = signal(error);
        return signal != null
                        && signal.getReason() instanceof AMQP.Channel.Close close
                        && PERMANENT_REJECTIONS.contains(close.getReplyCode())
                ? new BrokerException(close.getReplyText(), error, false)
                : explained(error);
    }

    /** The same error with the words of the server, if it has closed a channel or the connection. */
    static Throwable explained(Throwable error) {
        ShutdownSignalException signal = signal(error);
        if (signal == null) {
            return error;
        }
        String reason = signal.getReason() instanceof AMQP.Channel.Close channel
                ? channel.getReplyText()
                : signal.getReason() instanceof AMQP.Connection.Close connection
                        ? connection.getReplyText()
                        : ErrorMessages.of(ErrorMessages.rootCause(signal));
        return new IOException(signal.isInitiatedByApplication() ? "the component is closed" : reason, error);
    }

    private static @Nullable ShutdownSignalException signal(Throwable error) {
        Throwable cause = error instanceof ShutdownSignalException ? error : error.getCause();
        return cause instanceof ShutdownSignalException signal ? signal : null;
    }

    Mono<Void> close() {
        return this.<Void>call(() -> {
                    if (connection != null && !isClosed) {
                        connection.abort(CLOSE_MILLIS);
                    }
                    isClosed = true;
                    return null;
                })
                .doFinally(end -> thread.dispose());
    }
}
