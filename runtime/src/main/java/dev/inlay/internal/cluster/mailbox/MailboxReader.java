package dev.inlay.internal.cluster.mailbox;

import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/**
 * Polls for the next rows of each link that may have some, and deletes them before it passes their frames on. It makes no statement while
 * no link needs polling. Belongs to the worker.
 */
final class MailboxReader {

    private static final long MIN_INTERVAL = Duration.ofMillis(10).toNanos();
    private static final long MAX_INTERVAL = Duration.ofMillis(200).toNanos();

    /** The interval is this fraction of the time since the last activity, so that polling adds little to a slow call. */
    private static final int IDLE_TIME_PER_INTERVAL = 8;

    private static final int ROWS_PER_LINK = 4;

    /** Of all links together, while one of them has a backlog. */
    private static final int ROWS_IN_BACKLOG = 64;

    /** What a row takes in the table and its index beside its frames. */
    private static final int ROW_OVERHEAD_BYTES = 256;

    private static final int BYTES_BETWEEN_COMPACTIONS = 1 << 20;

    interface Receiver {

        /** @param isTaken false if the sender may have withdrawn the row, so that a request must not be executed */
        void receive(Link link, Frame frame, boolean isTaken);
    }

    private final String address;
    private final Collection<Link> links;
    private final MailboxTable table;
    private final Receiver receiver;
    private final Scheduler.Worker worker;
    private final TimeSource time;
    private final Disposable.Swap timer = Disposables.swap();

    private boolean isPolling;
    private boolean hasBacklog;
    private long lastActivity;
    private long deletedBytes;

    /** Null unless the timer runs. */
    private @Nullable Long nextPoll;

    /** Null until the reader is to stop. */
    private @Nullable Runnable stopped;

    /** @param links a view that follows their changes */
    MailboxReader(
            String address,
            Collection<Link> links,
            MailboxTable table,
            Receiver receiver,
            Scheduler.Worker worker,
            TimeSource time) {
        this.address = address;
        this.links = links;
        this.table = table;
        this.receiver = receiver;
        this.worker = worker;
        this.time = time;
        this.lastActivity = time.nanoTime();
    }

    /** Rows are likely to arrive soon. */
    void expectRows() {
        lastActivity = time.nanoTime();
        if (!isPolling && (nextPoll == null || nextPoll - lastActivity > MIN_INTERVAL)) {
            pollIn(MIN_INTERVAL);
        }
    }

    /** Reads the rows that a link has now, also if it needs no polling otherwise. */
    void readToEnd(Link link, Runnable then) {
        link.whenRead.add(then);
        expectRows();
    }

    private void pollIn(long nanos) {
        nextPoll = time.nanoTime() + nanos;
        timer.update(time.detachedScheduler().schedule(() -> worker.schedule(this::poll), nanos, TimeUnit.NANOSECONDS));
    }

    private void poll() {
        if (isPolling || stopped != null) {
            return;
        }
        nextPoll = null;
        List<Link> polled = links.stream().filter(Link::needsPolling).toList();
        if (polled.isEmpty()) {
            return;
        }
        isPolling = true;
        int window = hasBacklog ? Math.max(ROWS_PER_LINK, ROWS_IN_BACKLOG / polled.size()) : ROWS_PER_LINK;
        List<Key> keys = new ArrayList<>(List.of(table.marker()));
        Map<Link, Integer> awaited = new LinkedHashMap<>();
        for (Link link : polled) {
            for (int ahead = 1; ahead <= window; ahead++) {
                keys.add(key(link, ahead));
            }
            awaited.put(link, link.whenRead.size());
        }
        table.run(store -> store.read(keys), rows -> take(awaited, rows, window));
    }

    private Key key(Link link, int ahead) {
        return new Key(address, link.address, link.read + ahead);
    }

    /** @param awaited for each polled link, how many actions have waited for this poll */
    private void take(Map<Link, Integer> awaited, List<Row> rows, int window) {
        Map<Key, byte[]> found = new HashMap<>();
        rows.forEach(row -> found.put(row.key(), row.frames()));
        if (found.remove(table.marker()) == null) {
            throw new IllegalStateException("the mailbox table has been emptied, as by a crash of the database");
        }
        Map<Link, List<Frame>> frames = new LinkedHashMap<>();
        List<Key> keys = new ArrayList<>();
        hasBacklog = false;
        for (Link link : List.copyOf(awaited.keySet())) {
            long first = link.read;
            for (byte[] row = found.get(key(link, 1)); row != null; row = found.get(key(link, 1))) {
                keys.add(key(link, 1));
                frames.computeIfAbsent(link, none -> new ArrayList<>()).addAll(Frame.read(row));
                deletedBytes += ROW_OVERHEAD_BYTES + row.length;
                link.read++;
            }
            if (link.read - first == window) {
                hasBacklog = true;
                awaited.remove(link);
            }
        }
        if (keys.size() < found.size()) {
            throw new IllegalStateException("the mailbox table has lost a row");
        }
        if (keys.isEmpty()) {
            endPoll(awaited);
            return;
        }
        table.run(store -> store.delete(keys), deleted -> {
            lastActivity = time.nanoTime();
            frames.forEach((link, own) -> own.forEach(frame -> receiver.receive(link, frame, deleted == keys.size())));
            endPoll(awaited);
        });
    }

    private void endPoll(Map<Link, Integer> awaited) {
        isPolling = false;
        if (stopped != null) {
            stopped.run();
            return;
        }
        if (deletedBytes >= BYTES_BETWEEN_COMPACTIONS) {
            deletedBytes = 0;
            table.tidy(MailboxStore::compact);
        }
        awaited.forEach((link, count) -> {
            for (int i = 0; i < count; i++) {
                link.whenRead.remove().run();
            }
        });
        if (hasBacklog) {
            poll();
            return;
        }
        long idle = time.nanoTime() - lastActivity;
        pollIn(Math.max(MIN_INTERVAL, Math.min(MAX_INTERVAL, idle / IDLE_TIME_PER_INTERVAL)));
    }

    /** @param then is run when the rows that have been taken are passed on; never if the mailbox is given up before */
    void stop(Runnable then) {
        stopped = then;
        timer.dispose();
        if (!isPolling) {
            then.run();
        }
    }
}
