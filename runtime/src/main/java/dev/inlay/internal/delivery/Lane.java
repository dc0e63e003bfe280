package dev.inlay.internal.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of one key in a {@link Window}, or a single event without key. */
final class Lane<E> {

    enum State {
        /** Events may begin. */
        OPEN,
        /** An event has failed, and others of its batch are still running. */
        FAILING,
        /** Waits for its retry. */
        PAUSED,
        /** The source is taking its events back. */
        POSTPONING
    }

    /** An event in its lane. As a step: give it to the handler. */
    static final class Entry<E> implements Window.Step<E> {

        final E event;
        final Lane<E> lane;
        final long sequence;
        final long bytes;
        int failures;

        /** Whether it has failed here, so that no later event may begin before it has succeeded. */
        boolean isRetry;

        /** Whether its handler is running without a slot. */
        boolean isResting;

        private @Nullable Entry<E> next;

        Entry(E event, Lane<E> lane, long sequence, long bytes, int failures) {
            this.event = event;
            this.lane = lane;
            this.sequence = sequence;
            this.bytes = bytes;
            this.failures = failures;
        }
    }

    final @Nullable String key;
    State state = State.OPEN;
    AfterFailure afterFailure = AfterFailure.RETRY;

    /** Whether all events of the last attempt that did not succeed were handed back. */
    boolean isHandedBack;

    /** All its events: waiting, running and failed. */
    int count;

    long bytes;
    int running;
    int retries;
    int postponements;
    boolean isBlocked;
    boolean isQueued;
    long turn;

    /** The tick of the window in which an event last began. */
    long startedAt;

    // Linked by hand, since most lanes have one event.
    private @Nullable Entry<E> first;
    private @Nullable Entry<E> last;
    private @Nullable List<Entry<E>> failed;

    Lane(@Nullable String key) {
        this.key = key;
    }

    @Nullable Entry<E> first() {
        return first;
    }

    void append(Entry<E> entry) {
        if (last == null) {
            first = entry;
        } else {
            last.next = entry;
        }
        last = entry;
    }

    @Nullable Entry<E> poll() {
        Entry<E> entry = first;
        if (entry != null) {
            first = entry.next;
            entry.next = null;
            if (first == null) {
                last = null;
            }
        }
        return entry;
    }

    void addFailed(Entry<E> entry) {
        if (failed == null) {
            failed = new ArrayList<>(1);
        }
        failed.add(entry);
    }

    /** Puts the events that have failed before those that wait, in their order. */
    void restoreFailed() {
        if (failed == null) {
            return;
        }
        failed.sort(Comparator.comparingLong(entry -> -entry.sequence));
        for (Entry<E> entry : failed) {
            entry.next = first;
            first = entry;
            if (last == null) {
                last = entry;
            }
        }
        failed = null;
    }
}
