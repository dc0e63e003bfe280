package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * The HTTP/1.1 connections to one address of the application. A call prefers a connection on the event loop that it comes from, which saves
 * two switches of the thread; the pools of Netty and Reactor Netty do not choose by loop. Thread-safe.
 */
final class Http1Pool {

    static final Duration MAX_WAIT = Duration.ofSeconds(45);

    private final URI target;
    private final int maxConnections;
    private final Supplier<EventLoop> loops;
    private final boolean isInProcess;
    private final Mono<Channel> connect;
    private final TimeSource time;

    /** The most recently used first. */
    private final Map<EventLoop, Deque<Http1Client>> idle = new IdentityHashMap<>();

    /** With the timers of their time limits. Their callers have counted their bytes. */
    private final Map<Http1Call, Disposable> waiting = new LinkedHashMap<>();

    private int open;
    private boolean isClosed;

    /**
     * @param loops returns the current loop, if there is one
     * @param isInProcess whether the connections are in memory, where a new one costs less than a switch of the thread for each call
     * @param connect opens a connection on the next of these loops
     */
    Http1Pool(
            URI target,
            int maxConnections,
            Supplier<EventLoop> loops,
            boolean isInProcess,
            Mono<Channel> connect,
            TimeSource time) {
        this.target = target;
        this.maxConnections = maxConnections;
        this.loops = loops;
        this.isInProcess = isInProcess;
        this.connect = connect;
        this.time = time;
    }

    /** Sends a request. Fails with {@link NoResponseException} if there is no connection, or if it breaks before the response. */
    Mono<InvokeResponse> exchange(InvokeRequest request) {
        return Mono.defer(() -> {
            Http1Call call = new Http1Call(target, request, this);
            // Not the sink's own callback, which is not called while it emits.
            return Mono.create(call::start).doOnCancel(call::cancel);
        });
    }

    /** Finds a connection for a call, or lets it wait for one. */
    void assign(Http1Call call) {
        EventLoop loop = loops.get();
        Http1Client client;
        synchronized (this) {
            client = takeIdle(idle.get(loop));
            // An application with one thread would not accept another connection while one is open.
            if (client == null && (!isInProcess || open >= maxConnections)) {
                client = takeAnyIdle();
            }
            if (client == null && open >= maxConnections) {
                waiting.put(
                        call, time.scheduler().schedule(() -> giveUp(call), MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS));
                return;
            }
            open += client == null ? 1 : 0;
        }
        if (client == null) {
            open(call);
        } else {
            client.send(call);
        }
    }

    /** Opens a connection for a call if the limit allows it: a server that has closed one idle connection may be closing the others. */
    void assignNew(Http1Call call) {
        boolean hasRoom;
        synchronized (this) {
            hasRoom = open < maxConnections;
            open += hasRoom ? 1 : 0;
        }
        if (hasRoom) {
            open(call);
        } else {
            assign(call);
        }
    }

    private @Nullable Http1Client takeIdle(@Nullable Deque<Http1Client> clients) {
        if (clients == null) {
            return null;
        }
        long now = time.nanoTime();
        while (!clients.isEmpty() && now - clients.getLast().idleSince() > PoolLimits.MAX_IDLE.toNanos()) {
            clients.removeLast().closeLater();
        }
        return clients.pollFirst();
    }

    private @Nullable Http1Client takeAnyIdle() {
        for (Deque<Http1Client> clients : idle.values()) {
            Http1Client client = takeIdle(clients);
            if (client != null) {
                return client;
            }
        }
        return null;
    }

    private void open(Http1Call call) {
        connect.subscribe(channel -> Http1Client.start(channel, this, call), error -> {
            call.fail(error, false);
            closed(null);
        });
    }

    private void giveUp(Http1Call call) {
        if (stopWaiting(call)) {
            call.fail(
                    new TimeoutException(
                            "all " + maxConnections + " connections have been busy for " + MAX_WAIT.toSeconds() + " s"),
                    false);
        }
    }

    /** Returns whether the call was waiting. */
    synchronized boolean stopWaiting(Http1Call call) {
        Disposable timer = waiting.remove(call);
        if (timer != null) {
            timer.dispose();
        }
        return timer != null;
    }

    private @Nullable Http1Call nextWaiting() {
        Http1Call call = waiting.isEmpty() ? null : waiting.keySet().iterator().next();
        if (call != null) {
            stopWaiting(call);
        }
        return call;
    }

    /** Takes back a connection that can send another request. */
    void release(Http1Client client) {
        Http1Call call;
        synchronized (this) {
            call = nextWaiting();
            if (call == null && !isClosed) {
                client.idleSince(time.nanoTime());
                idle.computeIfAbsent(client.loop(), loop -> new ArrayDeque<>()).addFirst(client);
                return;
            }
        }
        if (call == null) {
            client.closeLater();
        } else {
            client.sendLater(call);
        }
    }

    /** A connection has closed, or with null, could not be opened. */
    void closed(@Nullable Http1Client client) {
        Http1Call call;
        synchronized (this) {
            Deque<Http1Client> clients = client == null ? null : idle.get(client.loop());
            if (clients != null) {
                clients.removeLastOccurrence(client);
            }
            call = nextWaiting();
            open -= call == null ? 1 : 0;
        }
        if (call != null) {
            // As a task, because a refusal may come at once, for one waiting call after the other.
            time.detachedScheduler().schedule(() -> open(call));
        }
    }

    /** Closes the connections after the calls in progress. */
    synchronized void close() {
        isClosed = true;
        idle.values().forEach(clients -> clients.forEach(Http1Client::closeLater));
        idle.clear();
    }
}
