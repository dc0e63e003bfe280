package dev.inlay.internal.cluster.mailbox;

import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Writes the frames of a mailbox in their order: one statement at a time, with one row for each recipient. Belongs to the worker. */
final class MailboxWriter {

    /** What a waiting frame holds beside its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    private final String address;
    private final MailboxTable table;
    private final Batcher<Waiting> batcher;

    /** No frame may follow one that was left out, which could be a part of a message. */
    private volatile boolean hasFailed;

    /** @param call the one whose request ends with this frame */
    private record Waiting(Link link, Frame frame, @Nullable OutgoingCall call) {}

    MailboxWriter(String address, MailboxTable table, Scheduler.Worker worker, TimeSource time) {
        this.address = address;
        this.table = table;
        this.batcher = Batcher.<Waiting>builder(
                        "the mailbox of this instance",
                        waiting -> waiting.frame().bytes() + OVERHEAD_BYTES,
                        this::write)
                .batchBytes(Frame.MAX_BYTES)
                .writeOn(worker::schedule)
                .resultsOn(time.detachedScheduler())
                .build();
    }

    /**
     * Must be subscribed to on the worker. Completes on any thread when the message has been written, or its recipient is gone.
     *
     * @param call the one whose request this is
     */
    Mono<Void> send(Link link, Frame message, @Nullable OutgoingCall call) {
        return Mono.when(message.split().stream()
                .map(frame -> batcher.add(new Waiting(link, frame, frame.type() == Frame.Type.PART ? null : call))
                        .doOnError(error -> hasFailed = true))
                .toList());
    }

    private Mono<Void> write(List<Waiting> batch) {
        Map<Link, List<Frame>> frames = new LinkedHashMap<>();
        List<OutgoingCall> calls = new ArrayList<>();
        for (Waiting waiting : batch) {
            Link link = waiting.link();
            if (link.isGone || hasFailed) {
                continue;
            }
            frames.computeIfAbsent(link, first -> new ArrayList<>()).add(waiting.frame());
            OutgoingCall call = waiting.call();
            if (call != null) {
                call.sequence = link.written + 1;
                calls.add(call);
            }
        }
        List<Row> rows = new ArrayList<>();
        frames.forEach(
                (link, own) -> rows.add(new Row(new Key(link.address, address, ++link.written), Frame.write(own))));
        AtomicInteger attempts = new AtomicInteger();
        return rows.isEmpty()
                ? Mono.empty()
                : table.run(store -> store.insert(rows).doFirst(attempts::incrementAndGet))
                        // The worker reads this only after a flush.
                        .doOnSuccess(done -> calls.forEach(call -> call.mayHaveCopies = attempts.get() > 1));
    }

    /** Completes on any thread when no earlier frame is waiting or being written. */
    Mono<Void> flush() {
        return batcher.flush();
    }
}
