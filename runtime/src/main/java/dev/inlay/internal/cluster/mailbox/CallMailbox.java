package dev.inlay.internal.cluster.mailbox;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.cluster.mailbox.Frame.Type;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.peer.EncodedCallHandler;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Makes and serves calls through the mailbox table, as a connection to each other member would. A mailbox has an address that is never used
 * again. When rows may have been lost, its member replaces it, which ends its calls on both sides.
 *
 * <p>A request is executed at most once. A call without a response fails with a {@link NoResponseException}, which says whether the
 * request may have been executed.
 *
 * <p>All state belongs to one worker; the methods can be called on any thread.
 */
public final class CallMailbox {

    /** An address can return to the member list only for a moment, and only soon after it has left. */
    private static final int MAX_FORMER_ADDRESSES = 1024;

    private static final byte[] NOTHING = {};

    /**
     * @param memberId that of this instance
     * @param maxMessageBytes for messages of more than one frame that this instance receives
     * @param patience how long the table may fail before the calls do
     */
    public record Settings(
            String memberId, MailboxStore store, EncodedCallHandler handler, long maxMessageBytes, Duration patience) {}

    private final String address;
    private final Settings settings;
    private final Consumer<String> failureListener;
    private final TimeSource time;
    private final Scheduler.Worker worker;
    private final MailboxTable table;
    private final MailboxWriter writer;
    private final MailboxReader reader;

    /** Those that wait for a response, or for their cancellation to be written. */
    private final AtomicInteger openCalls = new AtomicInteger();

    private final Map<String, Link> links = new LinkedHashMap<>();
    private final Deque<String> formerAddresses = new ArrayDeque<>();
    private final Sinks.Empty<Void> drained = Sinks.empty();
    private final Sinks.Empty<Void> ended = Sinks.empty();
    private long lastCall;
    private int runningCalls;
    private boolean isDraining;
    private boolean hasEnded;

    /**
     * Makes no statement until a member makes calls.
     *
     * @param failureListener gets the reason if the mailbox gives up, because the table fails or has lost rows
     */
    public CallMailbox(String address, Settings settings, Consumer<String> failureListener, TimeSource time) {
        this.address = address;
        this.settings = settings;
        this.failureListener = failureListener;
        this.time = time;
        this.worker = time.detachedScheduler().createWorker();
        this.table = new MailboxTable(settings.store(), address, settings.patience(), worker, this::giveUp, time);
        this.writer = new MailboxWriter(address, table, worker, time);
        this.reader = new MailboxReader(address, links.values(), table, this::receive, worker, time);
    }

    /**
     * Applies a member list that has the address of this mailbox.
     *
     * @param others for the address of each other mailbox, whether it has announced that it makes calls
     */
    public void follow(Map<String, Boolean> others) {
        worker.schedule(() -> {
            if (hasEnded) {
                return;
            }
            for (Link link : List.copyOf(links.values())) {
                if (!link.isGone && !others.containsKey(link.address)) {
                    part(link);
                }
            }
            others.forEach((other, isCalling) -> {
                if (!formerAddresses.contains(other)) {
                    setCalling(links.computeIfAbsent(other, Link::new), isCalling);
                }
            });
        });
    }

    private void setCalling(Link link, boolean isCalling) {
        if (link.isCalling != isCalling) {
            link.isCalling = isCalling;
            // Its last cancellations may be waiting.
            reader.readToEnd(link, () -> {});
        }
    }

    /** The last responses of a member that has stopped are still in the table, and so are the requests that it has not taken. */
    private void part(Link link) {
        link.isGone = true;
        formerAddresses.add(link.address);
        if (formerAddresses.size() > MAX_FORMER_ADDRESSES) {
            formerAddresses.remove();
        }
        stopServing(link);
        reader.readToEnd(link, () -> writer.flush().subscribe(null, null, () -> worker.schedule(() -> withdraw(link))));
    }

    private void withdraw(Link link) {
        List<Key> keys = link.calls.values().stream()
                .filter(call -> call.sequence > 0)
                .map(call -> new Key(link.address, address, call.sequence))
                .distinct()
                .toList();
        table.run(
                store -> keys.isEmpty() ? Mono.just(Set.<Key>of()) : store.withdraw(settings.memberId(), keys),
                withdrawn -> {
                    links.remove(link.address);
                    for (OutgoingCall call : removeCalls(link)) {
                        call.fail(
                                "the instance has left the cluster or lost its lease",
                                sequence -> withdrawn.contains(new Key(link.address, address, sequence)));
                    }
                    Set<String> pair = Set.of(address, link.address);
                    table.tidy(store -> store.sweep(key -> !key.equals(table.marker())
                            && pair.contains(key.recipient())
                            && pair.contains(key.sender())));
                });
    }

    private List<OutgoingCall> removeCalls(Link link) {
        List<OutgoingCall> calls = new ArrayList<>(link.calls.values());
        link.calls.clear();
        openCalls.addAndGet(-calls.size());
        return calls;
    }

    /** Whether the other members must keep reading the rows of this mailbox. */
    public boolean hasOpenCalls() {
        return openCalls.get() > 0;
    }

    /** Makes a call with one response. Calls to one recipient are executed in the order of their subscriptions. */
    public Mono<byte[]> call(String recipient, byte[] request) {
        return Handoff.fromIo(exchange(recipient, Type.CALL, request).singleOrEmpty(), time.detachedScheduler());
    }

    /** Makes a call with a stream of responses. A slow subscriber gets only the latest. */
    public Flux<byte[]> stream(String recipient, byte[] request) {
        return exchange(recipient, Type.OPEN, request);
    }

    private Flux<byte[]> exchange(String recipient, Type type, byte[] request) {
        return Flux.create(
                responses -> worker.schedule(() -> open(recipient, type, request, responses)),
                FluxSink.OverflowStrategy.LATEST);
    }

    private void open(String recipient, Type type, byte[] request, FluxSink<byte[]> responses) {
        Link link = links.get(recipient);
        if (link == null || link.isGone) {
            responses.error(new NoResponseException("the member list no longer has that instance", false, null));
        } else if (!responses.isCancelled()) {
            long number = ++lastCall;
            OutgoingCall call = new OutgoingCall(responses);
            link.calls.put(number, call);
            openCalls.incrementAndGet();
            responses.onCancel(() -> worker.schedule(() -> cancel(link, number)));
            send(link, new Frame(type, number, request), call).subscribe();
        }
    }

    private void cancel(Link link, long number) {
        if (link.calls.remove(number) != null) {
            send(link, new Frame(Type.CANCEL, number, NOTHING), null).subscribe(null, null, openCalls::decrementAndGet);
        }
    }

    /** Never fails. The other side would wait forever for a message that is left out, so a failure ends the mailbox. */
    private Mono<Void> send(Link link, Frame message, @Nullable OutgoingCall call) {
        reader.expectRows();
        return writer.send(link, message, call).onErrorResume(error -> {
            worker.schedule(() -> giveUp(ErrorMessages.of(error)));
            return Mono.empty();
        });
    }

    private void receive(Link link, Frame frame, boolean isTaken) {
        if (frame.type() == Type.PART) {
            link.addPart(frame.payload(), settings.maxMessageBytes());
            return;
        }
        byte[] payload = link.complete(frame.payload(), settings.maxMessageBytes());
        boolean isRequest = frame.type() == Type.CALL || frame.type() == Type.OPEN;
        if (payload == null) {
            Frame failure = Frame.of(
                    Type.FAILED,
                    frame.call(),
                    "the " + (isRequest ? "request" : "response") + " has more than " + settings.maxMessageBytes()
                            + " bytes (cure: give all instances the same inlay.max-body-size)");
            if (isRequest) {
                send(link, failure, null).subscribe();
            } else {
                failHere(link, failure);
            }
        } else if (isRequest) {
            serve(link, new Frame(frame.type(), frame.call(), payload), isTaken);
        } else if (frame.type() == Type.CANCEL) {
            Disposable running = link.served.remove(frame.call());
            if (running != null) {
                running.dispose();
            }
        } else {
            respond(link, new Frame(frame.type(), frame.call(), payload));
        }
    }

    private void failHere(Link link, Frame failure) {
        OutgoingCall call = link.calls.get(failure.call());
        if (call != null) {
            cancel(link, failure.call());
            call.responses.error(new IllegalStateException(failure.text()));
        }
    }

    private void respond(Link link, Frame response) {
        boolean isLast = response.type() != Type.ITEM;
        OutgoingCall call = isLast ? link.calls.remove(response.call()) : link.calls.get(response.call());
        if (call == null) {
            return;
        }
        if (isLast) {
            openCalls.decrementAndGet();
        }
        switch (response.type()) {
            case ITEM -> call.responses.next(response.payload());
            case RESULT -> call.responses.next(response.payload()).complete();
            case END -> call.responses.complete();
            case REFUSED -> call.responses.error(new NoResponseException(response.text(), false, null));
            default -> call.responses.error(new IllegalStateException(response.text()));
        }
    }

    private void serve(Link link, Frame request, boolean isTaken) {
        long number = request.call();
        if (link.isGone) {
            return;
        }
        if (isDraining || !isTaken) {
            String reason = isDraining ? "the instance is stopping" : "the instance could not take the request";
            send(link, Frame.of(Type.REFUSED, number, reason), null).subscribe();
            return;
        }
        boolean isStream = request.type() == Type.OPEN;
        Flux<Frame> responses = Flux.defer(() -> isStream
                        ? settings.handler().stream(request.payload())
                                .map(item -> new Frame(Type.ITEM, number, item))
                                .concatWithValues(new Frame(Type.END, number, NOTHING))
                        : settings.handler()
                                .call(request.payload())
                                .single()
                                .map(result -> new Frame(Type.RESULT, number, result)))
                .onErrorResume(error -> Mono.just(Frame.of(Type.FAILED, number, ErrorMessages.of(error))));
        Disposable.Swap running = Disposables.swap();
        link.served.put(number, running);
        runningCalls += isStream ? 0 : 1;
        // A stream has one item on its way, so that no producer fills the memory.
        running.update(responses
                .concatMap(response -> sendFromWorker(link, response), 0)
                .doFinally(end -> worker.schedule(() -> {
                    link.served.remove(number);
                    runningCalls -= isStream ? 0 : 1;
                    checkDrained();
                }))
                .subscribe());
    }

    private Mono<Void> sendFromWorker(Link link, Frame message) {
        return Mono.create(
                sink -> worker.schedule(() -> send(link, message, null).subscribe(null, null, sink::success)));
    }

    private void stopServing(Link link) {
        List<Disposable> running = List.copyOf(link.served.values());
        link.served.clear();
        running.forEach(Disposable::dispose);
    }

    /** Refuses further requests. Completes when those with one response have been answered. */
    public Mono<Void> drain() {
        return drained.asMono()
                .doFirst(() -> worker.schedule(() -> {
                    isDraining = true;
                    checkDrained();
                }));
    }

    private void checkDrained() {
        if (isDraining && runningCalls == 0) {
            drained.tryEmitEmpty();
        }
    }

    /** Answers the requests that it has taken, and ends. The others withdraw the rest when the address has left the member list. */
    public Mono<Void> close() {
        String reason = "this instance is stopping";
        return ended.asMono()
                .doFirst(() -> worker.schedule(() -> {
                    isDraining = true;
                    reader.stop(() -> writer.flush().subscribe(null, null, () -> abort(reason)));
                }))
                .doOnCancel(() -> abort(reason));
    }

    /** Ends the mailbox and its calls. The address must leave the member list. */
    public void abort(String reason) {
        worker.schedule(() -> end(reason));
    }

    private void giveUp(String reason) {
        if (!hasEnded) {
            end("the call went through the database, which has failed: " + reason);
            failureListener.accept(reason);
        }
    }

    private void end(String reason) {
        hasEnded = true;
        table.close();
        reader.stop(() -> {});
        List<Link> all = List.copyOf(links.values());
        links.clear();
        for (Link link : all) {
            link.isGone = true;
            stopServing(link);
            removeCalls(link).forEach(call -> call.fail(reason, sequence -> false));
        }
        ended.tryEmitEmpty();
    }
}
