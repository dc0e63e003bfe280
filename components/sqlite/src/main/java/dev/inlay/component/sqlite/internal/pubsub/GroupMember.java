package dev.inlay.component.sqlite.internal.pubsub;

import dev.inlay.component.sqlite.internal.BatchedDatabase;
import dev.inlay.component.sqlite.internal.pubsub.MessageTables.Group;
import dev.inlay.component.sqlite.internal.pubsub.MessageTables.Selection;
import dev.inlay.component.sqlite.internal.pubsub.MessageTables.StoredMessage;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.delivery.NotTakenException;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A subscription: it leases deliveries of its consumer group for the engine, and deletes those that are done. */
final class GroupMember implements EventSource<StoredMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);

    /** Messages that are handled at a time, unless the subscription says otherwise. */
    private static final int CONCURRENCY = 64;

    private final BatchedDatabase transactions;
    private final SqliteBroker.Settings settings;
    private final Group group;
    private final TimeSource time;
    private final String owner = RandomIds.uuid();
    private final boolean hasOwnBackoff;
    private final DeliveryEngine<StoredMessage> engine;

    /** Completes when the engine has got the rows of the last take. */
    private volatile CompletableFuture<?> taking = CompletableFuture.completedFuture(null);

    private volatile Position position = new Position(0, 0);

    /**
     * New messages and those that were skipped or given back share each take, so that neither kind starves the other.
     *
     * @param newest the greatest id that was taken
     * @param sweep up to where the older ones have been looked at in this round
     */
    private record Position(long newest, long sweep) {}

    private record Taken(List<StoredMessage> rows, Position position) {}

    GroupMember(
            BatchedDatabase transactions,
            SqliteBroker.Settings settings,
            Group group,
            SubscribeRequest request,
            Function<StoredMessage, Mono<Void>> handler,
            TimeSource time) {
        this.transactions = transactions;
        this.settings = settings;
        this.group = group;
        this.time = time;
        this.hasOwnBackoff = DeliverySettings.setsBackoff(request.metadata());
        this.engine = new DeliveryEngine<>(
                DeliverySettings.of(CONCURRENCY, request.batchSize(), 1).overriddenBy(request.metadata()),
                this,
                handler,
                time);
    }

    /**
     * Delivers until {@code stop} completes and the messages that were taken are done.
     *
     * @param change completes when new messages may be there
     */
    Mono<Void> run(Mono<Void> stop, Mono<?> change) {
        Mono<Void> fetching = engine.whileRoom(take().flatMap(isMore -> isMore ? Mono.empty() : change))
                .takeUntilOther(stop)
                .doOnSuccess(done -> engine.drain())
                .doOnError(engine::fail)
                .onErrorComplete()
                .then(Mono.never());
        Mono<Void> renewal = Flux.interval(settings.lease().dividedBy(3), time.scheduler())
                .onBackpressureDrop()
                .concatMap(
                        tick -> transactions.update(session -> MessageTables.renew(session, group, owner, leaseEnd())))
                .then();
        // Runs after the acknowledgements, so the subscription ends when they are stored.
        Mono<Void> release = transactions
                .update(session -> MessageTables.release(session, group, owner, now()))
                .doOnError(error -> LOG.debug("Messages are redelivered after their lease", error))
                .onErrorComplete();
        return Mono.usingWhen(
                Mono.just(owner), any -> Mono.firstWithSignal(engine.run(), fetching, renewal), any -> release);
    }

    /** Emits whether a message was taken. */
    private Mono<Boolean> take() {
        Mono<Boolean> taken = Mono.defer(() -> {
            CompletableFuture<Void> added = new CompletableFuture<>();
            taking = added;
            return transactions
                    .run(this::lease)
                    .map(result -> {
                        position = result.position();
                        engine.addAll(result.rows());
                        return !result.rows().isEmpty();
                    })
                    .doFinally(signal -> added.complete(null));
        });
        // A look does not wait for the writers of other processes.
        return transactions
                .read(session -> !available(session, new Selection(0, Long.MAX_VALUE, 1, 1))
                        .isEmpty())
                .flatMap(isAny -> isAny ? taken : Mono.just(false));
    }

    private Taken lease(Session session) throws SQLException {
        Position from = position;
        int count = engine.freeEvents();
        long bytes = engine.freeBytes();
        int half = (count + 1) / 2;
        List<StoredMessage> older = lease(session, new Selection(from.sweep(), from.newest(), half, bytes));
        long left = bytes - older.stream().mapToLong(StoredMessage::size).sum();
        // Each kind gets at least one, however large the messages are.
        List<StoredMessage> newer =
                lease(session, new Selection(from.newest(), Long.MAX_VALUE, count - older.size(), Math.max(left, 1)));
        List<StoredMessage> rows = new ArrayList<>(older);
        rows.addAll(newer);
        boolean isSwept = older.size() < half && left > 0;
        return new Taken(rows, new Position(lastId(newer, from.newest()), isSwept ? 0 : lastId(older, from.sweep())));
    }

    private static long lastId(List<StoredMessage> rows, long otherwise) {
        return rows.isEmpty() ? otherwise : rows.get(rows.size() - 1).id();
    }

    private List<StoredMessage> lease(Session session, Selection selection) throws SQLException {
        List<StoredMessage> rows = available(session, selection);
        for (StoredMessage row : rows) {
            MessageTables.assign(session, group, row.id(), owner, leaseEnd());
        }
        return rows;
    }

    private List<StoredMessage> available(Session session, Selection selection) throws SQLException {
        return MessageTables.available(session, group, owner, now(), selection, engine.blockedKeys());
    }

    @Override
    public @Nullable String key(StoredMessage row) {
        return row.key();
    }

    @Override
    public long size(StoredMessage row) {
        return row.size();
    }

    @Override
    public void acknowledge(StoredMessage row) {
        transactions
                .update(session -> MessageTables.acknowledge(session, group, row.id()))
                .subscribe(done -> {}, engine::fail);
    }

    @Override
    public AfterFailure failed(StoredMessage row, Throwable error) {
        if (error instanceof NotTakenException) {
            // The end of the subscription releases the message at once.
            return AfterFailure.RETRY;
        }
        if (row.key() != null || hasOwnBackoff) {
            return AfterFailure.RETRY_OR_POSTPONE;
        }
        LOG.warn("A message of topic {} comes again: {}", group.topic(), ErrorMessages.of(error));
        return AfterFailure.POSTPONE;
    }

    /** The table does not count failures, so the back-off would begin anew: the pause is at least that of the component. */
    @Override
    public Mono<Void> postpone(List<StoredMessage> rows, int failures, Duration pause) {
        boolean isLonger = hasOwnBackoff && pause.compareTo(settings.retryPause()) > 0;
        long due = failures == 0 ? 0 : now() + (isLonger ? pause : settings.retryPause()).toMillis();
        return giveBack(rows, due);
    }

    @Override
    public AfterFailure handedBack(StoredMessage row) {
        return AfterFailure.POSTPONE;
    }

    @Override
    public Mono<Void> release(List<StoredMessage> rows, int failures, Duration pause) {
        return giveBack(rows, now() + pause.toMillis());
    }

    private Mono<Void> giveBack(List<StoredMessage> rows, long due) {
        return transactions
                .update(session -> {
                    for (StoredMessage row : rows) {
                        MessageTables.giveBack(session, group, row.id(), owner, due);
                    }
                })
                // A take from before this may have later messages of the key, which the engine must still refuse.
                .then(Mono.fromFuture(() -> taking, true))
                .then();
    }

    private long leaseEnd() {
        return now() + settings.lease().toMillis();
    }

    private long now() {
        return time.now().toEpochMilli();
    }
}
