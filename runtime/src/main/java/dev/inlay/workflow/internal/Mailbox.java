package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/**
 * The letters of one activation of a workflow, until their senders have an answer. Calls of actors have a limit in bytes, and so has this.
 * Only for tasks of the activation's {@link Serial}.
 */
final class Mailbox {

    /** Not looked at yet, or to be looked at again. */
    private final Deque<Letter> unread = new ArrayDeque<>();

    /** Events that the next commit stores. */
    private final List<Letter> accepted = new ArrayList<>();

    /** Wait for a commit or an obligation. */
    private final List<Letter> held = new ArrayList<>();

    /** Are answered when it is certain that no other activation has changed the workflow since they came. */
    private final List<Letter> unverified = new ArrayList<>();

    /** Is being read, or worked on. */
    private @Nullable Letter current;

    private long received;
    private long verified;

    void add(Letter.Content content, @Nullable MonoSink<Void> sender) {
        unread.add(new Letter(++received, content, sender));
    }

    /** For an event without a sender, which is as certain as the state. */
    void acceptOwn(Arrival arrival) {
        accepted.add(new Letter(0, new Letter.Event(arrival), null));
    }

    /** The letter stays in the mailbox until {@link #done}, so that its sender has an answer whatever fails. */
    @Nullable Letter next() {
        current = unread.poll();
        return current;
    }

    /** The letter from {@link #next} has an answer, or a place among the others. */
    void done() {
        current = null;
    }

    void accept(Letter letter) {
        accepted.add(letter);
    }

    void hold(Letter letter) {
        held.add(letter);
    }

    /**
     * Gives an answer that needs no write, if the state was read or written after the letter came. An activation that has been replaced
     * would otherwise drop a result that its successor waits for.
     */
    void answer(Letter letter, @Nullable Throwable refusal) {
        if (letter.number() > verified) {
            unverified.add(letter);
        } else if (refusal == null) {
            letter.acknowledge();
        } else {
            letter.refuse(refusal);
        }
    }

    boolean needsVerification() {
        return !unverified.isEmpty();
    }

    /** To be taken before a read or a write, for {@link #verified}. */
    long mark() {
        return received;
    }

    void verified(long mark) {
        verified = mark;
        reread(unverified);
    }

    boolean hasAccepted() {
        return !accepted.isEmpty();
    }

    List<HistoryEvent> acceptedEvents() {
        return accepted.stream()
                .map(letter -> ((Letter.Event) letter.content()).arrival().event())
                .toList();
    }

    /** A commit has so many of the accepted events. It may have changed what becomes of all other letters. */
    void committed(int count) {
        List<Letter> stored = List.copyOf(accepted.subList(0, count));
        accepted.subList(0, count).clear();
        reread(held);
        reread(accepted);
        stored.forEach(Letter::acknowledge);
    }

    void rereadHeld() {
        reread(held);
    }

    private void reread(List<Letter> letters) {
        for (int i = letters.size() - 1; i >= 0; i--) {
            unread.addFirst(letters.get(i));
        }
        letters.clear();
    }

    boolean hasWaiting() {
        return !accepted.isEmpty() || !held.isEmpty();
    }

    boolean isEmpty() {
        return unread.isEmpty() && unverified.isEmpty() && !hasWaiting();
    }

    /** Their senders try again. A call that waited any longer would hold up the reminders of the workflow. */
    void refuseHeld() {
        held.forEach(letter -> letter.refuse(Refusal.RETRY.exception()));
        held.clear();
    }

    void refuseAll(Throwable reason) {
        if (current != null) {
            unread.addFirst(current);
            current = null;
        }
        for (Collection<Letter> letters : List.of(accepted, held, unverified, unread)) {
            letters.forEach(letter -> letter.refuse(reason));
            letters.clear();
        }
    }
}
