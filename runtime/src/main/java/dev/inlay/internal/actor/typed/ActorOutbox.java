package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Schedule;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.actor.ReservedKeys;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StateValue;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The events and changes of jobs or reminders that an actor has saved with its state, and that are not sent yet. They are in one key, which is read
 * when it is first needed, so other actors pay nothing for it.
 *
 * <p>Invariant: while the key exists, so does a reminder that sends its content. It is created before the save and never deleted: it
 * ends when it succeeds. Each has a name of its own, so that the end of one cannot remove the next. Thread-safe.
 */
final class ActorOutbox {

    /** The key in the state of the actor. */
    static final String KEY = ReservedKeys.OUTBOX;

    /** Each save writes the whole key. */
    static final int MAX_BYTES = 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(ActorOutbox.class);

    private static final String REMINDER_PREFIX = KEY + "-";
    private static final Schedule REMINDER_DELAY = Schedule.after(Duration.ofSeconds(10));

    /** A reminder that has not succeeded by then is created again, because it may have been deleted through the API. */
    private static final Duration REMINDER_TRUST = Duration.ofMinutes(1);

    /** The actor takes no other call meanwhile. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(5);

    /** The field names of a message, and its trace. */
    private static final int OVERHEAD = 200;

    private final ActorKey actor;
    private final RawActorClient client;
    private final ActorMessaging messaging;
    private final AtomicReference<Mono<Void>> last = new AtomicReference<>(Mono.empty());

    /** Null until the key has been read. */
    private volatile @Nullable List<PublishRequest> waiting;

    private volatile @Nullable Guard guard;

    /** The reminder that will send what is saved now. */
    private record Guard(String reminder, long created) {}

    ActorOutbox(ActorKey actor, RawActorClient client, ActorMessaging messaging) {
        this.actor = actor;
        this.client = client;
        this.messaging = messaging;
    }

    static boolean isReminder(ActorTrigger trigger) {
        return trigger.kind() == ActorTrigger.Kind.REMINDER && trigger.name().startsWith(REMINDER_PREFIX);
    }

    /** What a message counts towards {@link #MAX_BYTES}. */
    static long size(PublishRequest message) {
        long metadata = message.metadata().entrySet().stream()
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        return OVERHEAD + message.data().length + message.topic().length() + metadata;
    }

    /** @throws InlayException if an outbox cannot have this size */
    static void checkSize(ActorKey actor, long bytes) {
        if (bytes > MAX_BYTES) {
            throw InlayException.of(
                    ActorError.STATE_SAVE,
                    "the events and jobs that wait in the actor " + actor + " would have " + bytes
                            + " bytes (expected: at most " + MAX_BYTES
                            + "; cure: smaller events, immediately() for those that need not wait for the commit, or a broker that accepts the earlier ones)");
        }
    }

    /**
     * Saves messages with the state, and sends them. Once they are saved, it does not fail.
     *
     * @param save saves the changes of the turn together with this one
     */
    Mono<Void> commit(List<PublishRequest> messages, Function<StateChange, Mono<Void>> save) {
        return exclusively(() -> read().flatMap(earlier -> {
            List<PublishRequest> all =
                    Stream.concat(earlier.stream(), messages.stream()).toList();
            checkSize(actor, all.stream().mapToLong(ActorOutbox::size).sum());
            // What has failed before is left to the reminder, so that an outage does not slow down each call.
            Set<String> blocked = new HashSet<>();
            earlier.forEach(message -> blocked.add(message.pubsub()));
            Mono<Void> sent = send(all, blocked)
                    .flatMap(rest -> rest.size() == all.size() ? Mono.empty() : write(rest))
                    .onErrorResume(error -> {
                        LOG.warn("Events of the actor {} may be published again: {}", actor, ErrorMessages.of(error));
                        return Mono.empty();
                    });
            return guard().then(Mono.defer(() -> save.apply(change(all))))
                    .doOnSuccess(saved -> waiting = all)
                    .then(sent);
        }));
    }

    /**
     * Sends what waits, for a reminder. Fails if something is left, so that the reminder is retried. It always writes, because only
     * the fence tells a stale activation that the key which it knows as empty is not.
     */
    Mono<Void> flush(String reminder) {
        return exclusively(() -> read().flatMap(all -> send(all, new HashSet<>()))
                .flatMap(rest -> write(rest).then(Mono.fromRunnable(() -> {
                    if (!rest.isEmpty()) {
                        throw new IllegalStateException(rest.size() + " events or jobs of the actor " + actor
                                + " wait for '" + rest.get(0).pubsub() + "'");
                    }
                    Guard current = guard;
                    if (current != null && current.reminder().equals(reminder)) {
                        guard = null;
                    }
                }))));
    }

    /** Whether a committed change of this reminder has not reached the scheduler, so that its triggers are obsolete. */
    Mono<Boolean> hasChangeOf(String reminder) {
        return exclusively(() -> read().doOnNext(all -> waiting = all).then())
                .then(Mono.fromSupplier(() -> Objects.requireNonNull(waiting).stream()
                        .filter(message -> message.pubsub().equals(ReminderChange.DESTINATION))
                        .anyMatch(message -> ReminderChange.of(message).name().equals(reminder))));
    }

    /** Turns do not overlap, except that an inner call of a reentrant actor can outlive the outermost one. */
    private Mono<Void> exclusively(Supplier<Mono<Void>> work) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> done = Sinks.empty();
            return last.getAndSet(done.asMono())
                    .then(Mono.defer(work))
                    .doOnTerminate(done::tryEmitEmpty)
                    .doOnCancel(done::tryEmitEmpty);
        });
    }

    private Mono<List<PublishRequest>> read() {
        List<PublishRequest> known = waiting;
        return known != null
                ? Mono.just(known)
                : client.getState(actor, KEY)
                        .map(stored -> stored.value().bytes())
                        .filter(json -> json.length > 0)
                        .map(OutboxDocument::decode)
                        .defaultIfEmpty(List.of());
    }

    /** What was sent is forgotten also if this fails; the reminder writes again. */
    private Mono<Void> write(List<PublishRequest> rest) {
        waiting = rest;
        return client.changeState(actor, List.of(change(rest)));
    }

    private static StateChange change(List<PublishRequest> messages) {
        return new StateChange(
                KEY, messages.isEmpty() ? null : StateValue.json(OutboxDocument.encode(messages)), Map.of());
    }

    private Mono<Void> guard() {
        Guard current = guard;
        if (current != null && messaging.time().since(current.created()).compareTo(REMINDER_TRUST) < 0) {
            return Mono.empty();
        }
        Guard next = new Guard(
                current == null ? REMINDER_PREFIX + RandomIds.uuid() : current.reminder(),
                messaging.time().nanoTime());
        return new Wakeups.Change(ActorTrigger.Kind.REMINDER, next.reminder(), REMINDER_DELAY, "", JobData.NONE)
                .apply(client, actor)
                .doOnSuccess(created -> guard = next);
    }

    /**
     * Sends messages in order. Returns those that are left.
     *
     * @param blocked the destinations whose messages have to wait; gets each that fails
     */
    private Mono<List<PublishRequest>> send(List<PublishRequest> messages, Set<String> blocked) {
        return Flux.fromIterable(messages)
                .concatMap(message -> blocked.contains(message.pubsub())
                        ? Mono.just(message)
                        : send(message).then(Mono.<PublishRequest>empty()).onErrorResume(error -> {
                            blocked.add(message.pubsub());
                            LOG.warn(
                                    "'{}' does not accept what the actor {} has committed, retrying: {}",
                                    message.pubsub(),
                                    actor,
                                    ErrorMessages.of(error));
                            return Mono.just(message);
                        }))
                .collectList();
    }

    private Mono<Void> send(PublishRequest message) {
        Mono<Void> sent = message.pubsub().equals(ReminderChange.DESTINATION)
                ? Mono.defer(() -> ReminderChange.apply(message, client, actor))
                : messaging
                        .send(message)
                        .onErrorResume(UndeliverableException.class, _ -> RefusedCalls.keep(message, client, actor));
        return sent.timeout(SEND_TIMEOUT, messaging.time().scheduler());
    }
}
