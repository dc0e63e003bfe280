package dev.inlay.component.mongodb.internal;

import com.mongodb.MongoClientSettings;
import com.mongodb.ReadPreference;
import com.mongodb.reactivestreams.client.ClientSession;
import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.MongoClients;
import com.mongodb.reactivestreams.client.MongoCollection;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.time.TimeSource;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The driver's client, with the limits of its operations. Thread-safe.
 *
 * <p>The driver takes locks and resolves host names on the thread that subscribes, so that is never an event loop.
 */
final class MongoConnection {

    private static final int THREADS = 4;

    private final MongoMetadata metadata;
    private final MongoFailures failures;
    private final TimeSource time;
    private volatile @Nullable Open open;

    /** Guarded by this. */
    private @Nullable Scheduler threads;

    private volatile boolean isClosed;

    private record Open(
            MongoClient client, MongoCollection<RawBsonDocument> collection, Limiter limiter, Scheduler threads) {}

    MongoConnection(MongoMetadata metadata, TimeSource time) {
        this.metadata = metadata;
        this.failures = new MongoFailures(metadata);
        this.time = time.uncontrolled();
    }

    /** Creates the client, which connects in the background. */
    Mono<Void> open() {
        return Mono.defer(() -> {
            Scheduler own = threads();
            return Mono.<Void>fromRunnable(() -> create(own)).subscribeOn(own);
        });
    }

    private synchronized Scheduler threads() {
        if (threads == null) {
            threads = BlockingThreads.create(THREADS, "inlay-mongodb");
        }
        return threads;
    }

    private void create(Scheduler own) {
        if (open != null) {
            return;
        }
        MongoClientSettings settings = metadata.settings();
        MongoClient client = MongoClients.create(settings);
        // The driver's own queue for connections has no limit, and executes what has timed out meanwhile.
        int connections = settings.getConnectionPoolSettings().getMaxSize();
        Open made = new Open(
                client,
                client.getDatabase(metadata.namespace().getDatabaseName())
                        .getCollection(metadata.namespace().getCollectionName(), RawBsonDocument.class),
                new Limiter(failures.server(), connections > 0 ? connections : Integer.MAX_VALUE, QueueLimit.STANDARD),
                own);
        synchronized (this) {
            if (open == null && !isClosed) {
                open = made;
                return;
            }
        }
        client.close();
    }

    /**
     * Executes an operation within the timeout.
     *
     * @param bytes the memory that it holds while it waits
     */
    <T> Mono<T> call(
            ErrorCode code, long bytes, Function<MongoCollection<RawBsonDocument>, Publisher<? extends T>> operation) {
        return Mono.defer(() -> {
                    Open ready = ready();
                    return ready.limiter.run(bytes, this.<T>offload(() -> operation.apply(ready.collection)));
                })
                .timeout(metadata.timeout(), time.scheduler())
                .onErrorMap(error -> failures.of(code, error));
    }

    /** Subscribes on a thread that may block. For the steps of an operation that follow a delay. */
    <T> Mono<T> offload(Supplier<Publisher<? extends T>> step) {
        return Mono.defer(() -> Mono.<T>defer(() -> Mono.from(step.get())).subscribeOn(ready().threads));
    }

    /** What the primary says about itself; with a direct connection, that server. */
    Mono<BsonDocument> hello(ErrorCode code) {
        return call(
                code,
                0,
                collection -> ready().client
                        .getDatabase(collection.getNamespace().getDatabaseName())
                        .runCommand(
                                new BsonDocument("hello", new BsonInt32(1)),
                                ReadPreference.primary(),
                                BsonDocument.class));
    }

    /** Another collection of the same database, for an operation of {@link #call}. */
    MongoCollection<Document> collection(String name) {
        return ready().client
                .getDatabase(metadata.namespace().getDatabaseName())
                .getCollection(name);
    }

    Mono<ClientSession> startSession() {
        return offload(() -> ready().client.startSession());
    }

    private Open ready() {
        Open ready = open;
        if (ready == null || isClosed) {
            throw new RejectedExecutionException("the connection to " + failures.server() + " is not open");
        }
        return ready;
    }

    Scheduler timer() {
        return time.scheduler();
    }

    MongoFailures failures() {
        return failures;
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            Open last;
            Scheduler own;
            synchronized (this) {
                own = isClosed ? null : threads;
                last = open;
                isClosed = true;
            }
            if (own == null) {
                return Mono.empty();
            }
            return Mono.<Void>fromRunnable(() -> {
                        if (last != null) {
                            last.limiter.close();
                            last.client.close();
                        }
                    })
                    .subscribeOn(own)
                    .doFinally(signal -> own.dispose());
        });
    }
}
