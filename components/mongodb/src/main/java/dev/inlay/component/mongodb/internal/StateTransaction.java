package dev.inlay.component.mongodb.internal;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.model.Updates;
import com.mongodb.reactivestreams.client.ClientSession;
import com.mongodb.reactivestreams.client.MongoCollection;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.bson.RawBsonDocument;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * One transaction of a state store. MongoDB aborts the later of two that write the same document, so it is repeated until the
 * caller's timeout. The reactive driver has no method for that.
 */
final class StateTransaction {

    /** Changed in a document whose value is expected. Transactions that only read a document do not conflict with its writers. */
    private static final String CHECKS = "_checks";

    private static final Duration FIRST_DELAY = Duration.ofMillis(2);
    private static final Duration MAX_DELAY = Duration.ofMillis(50);

    private final MongoConnection connection;
    private final MongoCollection<RawBsonDocument> collection;
    private final TransactionOptions options;
    private final List<ExpectedValue> expected;
    private final List<List<StateWrite>> commands;
    private volatile boolean isCancelled;

    StateTransaction(
            MongoConnection connection,
            MongoCollection<RawBsonDocument> collection,
            WriteConcern commit,
            List<StoreOperation> operations,
            List<ExpectedValue> expected) {
        this.connection = connection;
        this.collection = collection;
        this.options = TransactionOptions.builder()
                .readPreference(ReadPreference.primary())
                .readConcern(ReadConcern.SNAPSHOT)
                .writeConcern(commit)
                .build();
        this.expected = expected;
        this.commands = commands(operations);
    }

    /** Writes without a condition share a command. The reply would not say which of several has missed its condition. */
    private static List<List<StateWrite>> commands(List<StoreOperation> operations) {
        List<List<StateWrite>> commands = new ArrayList<>();
        boolean joins = false;
        for (StoreOperation operation : operations) {
            StateWrite write = StateWrite.of(operation);
            if (!joins || write.isConditional()) {
                commands.add(new ArrayList<>());
            }
            commands.get(commands.size() - 1).add(write);
            joins = !write.isConditional();
        }
        return commands;
    }

    /**
     * A cancellation takes effect between statements. If the abort overtook one, the driver could send it without the transaction, or
     * the server could begin the transaction after its abort.
     */
    Mono<Void> execute() {
        Mono<Void> attempts = Mono.usingWhen(connection.startSession(), this::attempt, this::end)
                .retryWhen(retry(failure -> failure.hasErrorLabel(MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL)));
        return Mono.create(sink -> {
            sink.onCancel(() -> isCancelled = true);
            attempts.subscribe(
                    null,
                    error -> {
                        // Reactor would log it as dropped.
                        if (!isCancelled) {
                            sink.error(error);
                        }
                    },
                    sink::success);
        });
    }

    private <T> Mono<T> unlessCancelled(Mono<T> step) {
        return Mono.defer(() -> isCancelled ? Mono.error(new CancellationException()) : step);
    }

    private Mono<Void> attempt(ClientSession session) {
        session.startTransaction(options);
        // The server executes a commit once, however often it is sent.
        Mono<Void> commit = connection
                .<Void>offload(session::commitTransaction)
                .retryWhen(retry(
                        failure -> failure.hasErrorLabel(MongoException.UNKNOWN_TRANSACTION_COMMIT_RESULT_LABEL)));
        return Flux.fromIterable(expected)
                .concatMap(value -> value.value() == null ? checkAbsent(session, value) : check(session, value))
                .thenMany(Flux.fromIterable(commands))
                .concatMap(writes -> send(session, writes).doOnNext(writes.get(0)::check))
                .then(unlessCancelled(commit));
    }

    private Mono<Void> check(ClientSession session, ExpectedValue value) {
        return Mono.from(collection.findOneAndUpdate(
                        session, StateFilters.alive(StateFilters.key(value.key())), Updates.inc(CHECKS, 1L)))
                .filter(document -> value.matches(MongoDocuments.read(document)))
                .switchIfEmpty(Mono.error(() -> new UnexpectedValueException(value)))
                .then();
    }

    /** Writes the key and deletes it again, which conflicts with whoever else creates it. */
    private Mono<Void> checkAbsent(ClientSession session, ExpectedValue value) {
        StoreSet placeholder = new StoreSet(
                value.key(),
                StateValue.raw(new byte[0]),
                null,
                Concurrency.FIRST_WRITE,
                Consistency.UNSPECIFIED,
                null,
                Map.of());
        return send(session, List.of(StateWrite.of(placeholder)))
                .flatMap(result -> StateWrite.hasChanged(result)
                        ? send(session, List.of(StateWrite.of(new StoreDelete(value.key()))))
                        : Mono.error(new UnexpectedValueException(value)))
                .then();
    }

    private Mono<BulkWriteResult> send(ClientSession session, List<StateWrite> writes) {
        return unlessCancelled(Mono.from(collection.bulkWrite(
                session, writes.stream().map(StateWrite::model).toList())));
    }

    /** Without an abort, the documents would stay locked for a minute. */
    private Mono<Void> end(ClientSession session) {
        return connection
                .<Void>offload(() -> session.hasActiveTransaction() ? session.abortTransaction() : Mono.empty())
                .onErrorComplete()
                .doOnTerminate(session::close);
    }

    private Retry retry(Predicate<MongoException> isRepeatable) {
        return Retry.backoff(Long.MAX_VALUE, FIRST_DELAY)
                .maxBackoff(MAX_DELAY)
                .scheduler(connection.timer())
                .filter(error -> !isCancelled && error instanceof MongoException failure && isRepeatable.test(failure));
    }
}
