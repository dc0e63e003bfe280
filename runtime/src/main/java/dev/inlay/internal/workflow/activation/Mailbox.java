package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.activation.Input.MailboxMessage;
import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The messages of an activation that have no reply yet. They are calls of an actor, which have a limit in bytes. */
final class Mailbox {

    /** The number of a message without a sender. */
    private static final long OWN = 0;

    private final ActivationContext context;

    /** Not looked at yet, or to be looked at again. */
    private final Deque<MailboxMessage> unread = new ArrayDeque<>();

    /** Events that the next commit stores. */
    private final List<MailboxMessage> accepted = new ArrayList<>();

    /** Wait for a commit or a side effect. */
    private final List<MailboxMessage> held = new ArrayList<>();

    /** Wait for proof that no other activation has changed the workflow before they came. */
    private final List<MailboxMessage> unverified = new ArrayList<>();

    /** Is being read, or waits for the call of the store that it has caused. */
    private @Nullable MailboxMessage current;

    private long lastReceived;
    private long lastBeforeStoreCall;

    Mailbox(ActivationContext context) {
        this.context = context;
    }

    void add(MailboxMessage message) {
        lastReceived = message.number();
        unread.add(message);
    }

    boolean hasUnread() {
        return !unread.isEmpty();
    }

    /** Makes the next message the current one. */
    Request next() {
        current = unread.remove();
        return current.request();
    }

    private MailboxMessage takeCurrent() {
        MailboxMessage taken = Objects.requireNonNull(current);
        current = null;
        return taken;
    }

    /** Returns whether the current message has a sender. */
    boolean accept() {
        MailboxMessage message = takeCurrent();
        accepted.add(message);
        return message.number() != OWN;
    }

    void acceptOwn(Arrival arrival) {
        accepted.add(new MailboxMessage(OWN, new Request.Event(arrival)));
    }

    State hold() {
        held.add(takeCurrent());
        return State.READY;
    }

    /** Replies without a write, but only if a call of the store has begun since the current message came. */
    State replyVerified(@Nullable Throwable refusal) {
        MailboxMessage message = takeCurrent();
        if (message.number() > lastBeforeStoreCall) {
            unverified.add(message);
        } else {
            context.emit(new Command.Reply(message.number(), refusal));
        }
        return State.READY;
    }

    /** Replies to the current message, if there still is one. */
    void replyToCurrent(@Nullable Throwable refusal) {
        if (current != null) {
            context.emit(new Command.Reply(takeCurrent().number(), refusal));
        }
    }

    /** No message is read until that call has succeeded. */
    void storeCallBegins() {
        lastBeforeStoreCall = lastReceived;
        reread(unverified);
    }

    boolean hasUnverified() {
        return !unverified.isEmpty();
    }

    boolean hasAccepted() {
        return !accepted.isEmpty();
    }

    boolean hasWaiting() {
        return !accepted.isEmpty() || !held.isEmpty();
    }

    /** The stored events, followed by the accepted ones. */
    List<HistoryEvent> acceptedAfter(List<HistoryEvent> stored) {
        if (accepted.isEmpty()) {
            return stored;
        }
        List<HistoryEvent> all = new ArrayList<>(stored);
        accepted.forEach(
                each -> all.add(((Request.Event) each.request()).arrival().event()));
        return all;
    }

    /** A commit has stored so many of the accepted events. It may have changed what becomes of all other messages. */
    void committed(int count) {
        reply(accepted.subList(0, count), null);
        reread(held);
        reread(accepted);
    }

    void rereadHeld() {
        reread(held);
    }

    private void reread(List<MailboxMessage> messages) {
        for (int i = messages.size() - 1; i >= 0; i--) {
            unread.addFirst(messages.get(i));
        }
        messages.clear();
    }

    /** Their senders try again. A call that waited any longer would hold up the reminders of the workflow. */
    void refuseHeld() {
        reply(held, Refusal.RETRY.exception());
    }

    void refuseAll(Throwable refusal) {
        replyToCurrent(refusal);
        List.of(accepted, held, unverified, unread).forEach(messages -> reply(messages, refusal));
    }

    private void reply(Collection<MailboxMessage> messages, @Nullable Throwable refusal) {
        messages.forEach(each -> context.emit(new Command.Reply(each.number(), refusal)));
        messages.clear();
    }
}
