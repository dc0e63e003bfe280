package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorHost.TriggerResult;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.schedule.DeclineTimeout;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/**
 * Decides about a due reminder for which the class has no method. It waits, because the next host of the actor may have the method.
 *
 * <p>One that an annotation has declared would wait for ever in each actor after the annotation was removed. So it becomes dormant
 * when no other version is to be expected: it leaves the scheduler, and the next version that declares it creates it again with its
 * progress. Thread-safe.
 */
final class RemindersWithoutMethod {

    private final RawActorClient client;
    private final JsonCodec codec;
    private final TimeSource time;
    private final BiPredicate<String, String> isOfPeer;
    private final long startNanos;

    /** @param isOfPeer whether another running instance has a method, by actor type and name of the reminder */
    RemindersWithoutMethod(
            RawActorClient client, JsonCodec codec, TimeSource time, BiPredicate<String, String> isOfPeer) {
        this.client = client;
        this.codec = codec;
        this.time = time;
        this.isOfPeer = isOfPeer;
        this.startNanos = time.nanoTime();
    }

    /**
     * To be called in the turn of the trigger.
     *
     * @param reason why the reminder cannot be delivered
     * @param written gets the document if it has changed
     */
    Mono<TriggerResult> trigger(ActorKey actor, String name, String reason, Consumer<RemindersDocument> written) {
        Mono<TriggerResult> declined = Mono.error(() -> UndeliveredException.declined(reason));
        // A deployment can be rolled back, and only the members of a cluster say what they have.
        boolean mayBeDeploying = time.since(startNanos).compareTo(DeclineTimeout.MAX_WAIT) < 0;
        if (mayBeDeploying || isOfPeer.test(actor.type(), name)) {
            return declined;
        }
        return client.getState(actor, List.of(RemindersDocument.KEY))
                .map(values -> RemindersDocument.read(ActorMemory.bytes(values, RemindersDocument.KEY), codec))
                .flatMap(document -> {
                    ReminderProgress progress = document.reminders().get(name);
                    if (progress == null || progress.state() != ReminderProgress.State.DECLARED) {
                        return declined;
                    } else if (!progress.isScheduled()) {
                        return Mono.just(TriggerResult.CANCEL);
                    }
                    RemindersDocument changed = document.with(name, progress.dormant());
                    return client.changeState(actor, List.of(changed.toChange(codec)))
                            .doOnSuccess(done -> written.accept(changed))
                            .thenReturn(TriggerResult.CANCEL);
                });
    }
}
