package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.state.ExpiryLookup;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.JournaledStore;
import dev.inlay.internal.state.ScannedStore;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.output.ByteArrayOutput;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.resource.ClientResources;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Stores state in Redis, in the same form as Dapr: each key is a hash with the fields {@code data} and {@code version},
 * and {@code first-write} after a first write. The ETag is the version, which starts at a random number ({@link
 * PlannedWrite#start}) and is incremented by each write.
 *
 * <p>Invariants: a {@link LuaScript} makes every change, so its check and its write are atomic. Each command is sent at
 * most once ({@link FailPendingOnDisconnect}). If the reply is lost, the caller gets a retryable failure; the change
 * was applied completely or not at all.
 *
 * <p>Results arrive on the event loop of the connection ({@link RedisThreads}). Results of bulk calls and failures
 * without a connection may arrive on the subscribing thread.
 */
final class RedisStateStore implements StateStore, IndexedStore, ScannedStore, ExpiryLookup, JournaledStore {

    private static final byte[] DATA = "data".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VERSION = "version".getBytes(StandardCharsets.US_ASCII);
    private static final ProtocolKeyword JSON_GET = new Keyword("JSON.GET");

    /**
     * A bulk operation sends its next page when the last one is answered: the timeout of a command includes its wait in the queue,
     * and other calls share the connection.
     */
    static final int PAGE_COMMANDS = 500;

    /** A page of writes ends with the one that reaches this size. */
    static final int PAGE_BYTES = 4 << 20;

    private static final int JOURNALS_AT_ONCE = 16;

    private final ComponentContext context;
    private final RedisConnectionSettings settings;
    private final @Nullable ClientResources shared;
    private final @Nullable Long defaultTtl;
    private final RedisFailures failures;
    private final DurabilityCheck durability;

    private volatile @Nullable Opened opened;

    /** False while a store that may have been opened on a replica only reads, which is healthy. */
    private volatile boolean needsPrimary;

    /** @param shared client resources that stay open; null to make some */
    RedisStateStore(ComponentContext context, RedisConnectionSettings settings, @Nullable ClientResources shared) {
        this.context = context;
        this.settings = settings;
        this.shared = shared;
        this.defaultTtl = context.metadata().number("ttlInSeconds");
        this.failures = new RedisFailures(context.displayName(), settings);
        this.durability = new DurabilityCheck(context, settings);
    }

    /**
     * The connections in use.
     *
     * @param link the one that all share
     */
    private record Opened(ServerProfile server, RedisConnection link, StrongWrites strong) {

        Mono<Void> close() {
            return strong.close().then(link.close());
        }
    }

    @Override
    public Mono<Void> init() {
        // The scripts are read from files, which the event loop of the first write must not do.
        return Mono.fromSupplier(() -> LuaScript.SET)
                .subscribeOn(Schedulers.boundedElastic())
                .then(RedisConnection.open(settings, shared, context.time()))
                .flatMap(link -> link.ping()
                        .then(durability.run(link))
                        .then(ServerProfile.read(link))
                        .map(server -> new Opened(server, link, new StrongWrites(link, settings)))
                        .onErrorResume(error -> link.close().then(Mono.error(error))))
                .doOnNext(complete -> {
                    needsPrimary = isCluster() || complete.server().isPrimary();
                    opened = complete;
                })
                .onErrorMap(failures::notConnected)
                .then();
    }

    @Override
    public Mono<Void> ping() {
        Opened open = opened;
        return open == null
                ? Mono.error(failures.notOpen(CommonError.INTERNAL))
                : (needsPrimary ? open.link().probeWrites() : open.link().ping())
                        .onErrorMap(error -> failures.of(CommonError.INTERNAL, error));
    }

    @Override
    public String address() {
        return settings.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            Opened open = opened;
            opened = null;
            return open == null ? Mono.empty() : open.close();
        });
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        Opened open = opened;
        if (open == null) {
            return Mono.error(failures.notOpen(StateError.GET));
        }
        if (isDocument(open, request.metadata())) {
            return open.link()
                    .send(() -> RedisConnection.command(
                            JSON_GET, new ByteArrayOutput<>(RedisConnection.CODEC), keyOf(request)))
                    .map(document -> JsonDocuments.read(document, context.json()))
                    .onErrorMap(error -> failures.of(StateError.GET, error));
        }
        return interpret(request, open.link(), open.link().send(() -> readOf(request)));
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.defer(() -> {
            Opened open = opened;
            if (open == null) {
                return Flux.error(failures.notOpen(StateError.BULK_GET));
            }
            if (requests.stream().anyMatch(request -> isDocument(open, request.metadata()))) {
                return StateStore.super.bulkGet(requests, parallelism);
            }
            return Flux.fromIterable(requests).buffer(PAGE_COMMANDS).concatMap(page -> readPage(open.link(), page), 1);
        });
    }

    private Flux<StoreGetResult> readPage(RedisConnection link, List<StoreGet> requests) {
        List<AsyncCommand<String, byte[], List<byte[]>>> commands =
                requests.stream().map(RedisStateStore::readOf).toList();
        link.dispatch(commands);
        return Flux.range(0, commands.size()).concatMap(i -> {
            StoreGet request = requests.get(i);
            return interpret(request, link, Mono.fromFuture(commands.get(i)))
                    .map(value -> StoreGetResult.found(request.key(), value))
                    .onErrorResume(error -> Mono.just(StoreGetResult.failed(request.key(), error)));
        });
    }

    private static AsyncCommand<String, byte[], List<byte[]>> readOf(StoreGet request) {
        return RedisConnection.command(
                CommandType.HMGET,
                new ValueListOutput<>(RedisConnection.CODEC),
                keyOf(request).add(DATA).add(VERSION));
    }

    private static CommandArgs<String, byte[]> keyOf(StoreGet request) {
        return new CommandArgs<>(RedisConnection.CODEC).addKey(request.key());
    }

    /**
     * Converts the reply of a read. A key that is not a hash is read as plain text, as with Dapr, which supports old
     * data this way.
     */
    private Mono<StoredValue> interpret(StoreGet request, RedisConnection link, Mono<List<byte[]>> fields) {
        return fields.mapNotNull(found -> toStoredValue(request.key(), found))
                .onErrorResume(
                        RedisStateStore::isOtherType,
                        notHash -> link.send(() -> RedisConnection.command(
                                        CommandType.GET, new ByteArrayOutput<>(RedisConnection.CODEC), keyOf(request)))
                                .map(bytes -> new StoredValue(StateValue.raw(bytes), null)))
                .onErrorMap(error -> failures.of(StateError.GET, error));
    }

    private static boolean isOtherType(Throwable error) {
        return error instanceof RedisCommandExecutionException
                && String.valueOf(error.getMessage()).startsWith("WRONGTYPE");
    }

    private static @Nullable StoredValue toStoredValue(String key, List<byte @Nullable []> fields) {
        byte[] data = fields.get(0);
        byte[] version = fields.get(1);
        if (data == null && version == null) {
            return null;
        }
        if (data == null || version == null) {
            throw new StateStoreException(
                    StateError.GET,
                    "the hash of key " + key + " has no field '" + (data == null ? "data" : "version")
                            + "' (expected: both 'data' and 'version'; something else has written to it)",
                    null);
        }
        return new StoredValue(StateValue.raw(data), new String(version, StandardCharsets.US_ASCII));
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return scanKeys(pattern).distinct();
    }

    @Override
    public Flux<String> scanKeys(String pattern) {
        Opened open = opened;
        return open == null
                ? Flux.error(failures.notOpen(StateError.GET))
                : KeyPattern.of(pattern).find(open.link()).onErrorMap(error -> failures.of(StateError.GET, error));
    }

    @Override
    public Mono<Duration> timeToLive(String key) {
        Opened open = opened;
        return open == null
                ? Mono.error(failures.notOpen(StateError.GET))
                : open.link()
                        .call(commands -> commands.pttl(key))
                        // Redis replies with -1 for a key without expiry, and with -2 for a missing one.
                        .filter(millis -> millis != -1)
                        .map(millis -> Duration.ofMillis(Math.max(0, millis)))
                        .onErrorMap(error -> failures.of(StateError.GET, error));
    }

    @Override
    public Mono<WorkflowIndex> workflowIndex(String app) {
        Mono<RedisConnection> link = Mono.defer(() -> {
            Opened open = opened;
            return open == null ? Mono.error(failures.notOpen(CommonError.INTERNAL)) : Mono.just(open.link());
        });
        return RedisWorkflowIndex.open(link, failures, app);
    }

    /** Redis goes through all its keys. */
    @Override
    public boolean findsKeysQuickly() {
        return false;
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return durability.admit(StateError.SAVE, write(request, isStrong(request), StateError.SAVE));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return write(request, isStrong(request), StateError.DELETE);
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    /** In a cluster, expected values must be in the slot of the transaction, too. */
    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return operations.isEmpty() && expected.isEmpty()
                ? Mono.empty()
                : durability.admit(
                        StateError.TRANSACTION,
                        write(
                                operations,
                                expected,
                                operations.stream().anyMatch(RedisStateStore::isStrong),
                                StateError.TRANSACTION));
    }

    @Override
    public Mono<Void> transactFenced(String fence, List<StoreOperation> operations, List<ExpectedValue> expected) {
        Opened open = opened;
        return open == null || !isCluster()
                ? transact(operations, expected)
                : durability.admit(StateError.TRANSACTION, transactInJournal(open, fence, operations, expected));
    }

    private Mono<Void> transactInJournal(
            Opened open, String fence, List<StoreOperation> operations, List<ExpectedValue> expected) {
        ErrorCode code = StateError.TRANSACTION;
        return Mono.defer(() -> new ClusterJournal(
                                open.link(),
                                fence,
                                this::version,
                                error -> failures.unfinished(code, error),
                                context.time())
                        .transact(
                                operations.stream()
                                        .map(operation -> plan(open, operation))
                                        .toList(),
                                expected))
                .onErrorMap(error -> failures.of(code, error));
    }

    @Override
    public Mono<Void> finishTransactions(String prefix) {
        Opened open = opened;
        if (open == null) {
            return Mono.error(failures.notOpen(StateError.TRANSACTION));
        }
        if (!isCluster()) {
            return Mono.empty();
        }
        return ClusterJournal.fences(open.link())
                .onErrorMap(error -> failures.of(StateError.TRANSACTION, error))
                .filter(fence -> fence.startsWith(prefix))
                // Each transaction first finishes its predecessor.
                .flatMap(fence -> transactFenced(fence, List.of(), List.of()), JOURNALS_AT_ONCE)
                .then();
    }

    /** In a cluster, a hash tag puts the key into the slot of the other one. */
    @Override
    public String colocatedKey(String key, String other) {
        return isCluster() ? key + SlotKeys.tag(PlannedTransaction.slotOf(other)) : key;
    }

    private Mono<String> version(PlannedWrite write) {
        Map<String, String> metadata = write.operation() instanceof StoreSet set
                ? set.metadata()
                : ((StoreDelete) write.operation()).metadata();
        return get(new StoreGet(write.key(), Consistency.UNSPECIFIED, metadata)).mapNotNull(StoredValue::etag);
    }

    private Mono<Void> write(StoreOperation operation, boolean strong, ErrorCode code) {
        return write(List.of(operation), List.of(), strong, code);
    }

    /** Applies all operations if every expected value is present, or none. */
    private Mono<Void> write(
            List<StoreOperation> operations, List<ExpectedValue> expected, boolean strong, ErrorCode code) {
        Opened open = opened;
        if (open == null) {
            return Mono.error(failures.notOpen(code));
        }
        List<PlannedWrite> writes = new ArrayList<>(operations.size());
        PlannedTransaction transaction;
        try {
            for (int i = 0; i < operations.size(); i++) {
                writes.add(plan(open, operations.get(i)));
            }
            transaction = new PlannedTransaction(writes, expected);
            if (isCluster()) {
                transaction.requireOneSlot(context.displayName());
            }
        } catch (StateStoreException e) {
            return Mono.error(e);
        }
        return execute(open, operations, strong, code, link -> LuaScript.run(link, transaction));
    }

    /** Sends the commands for these operations on the connection that their consistency needs. */
    private Mono<Void> execute(
            Opened open,
            List<StoreOperation> operations,
            boolean strong,
            ErrorCode code,
            Function<RedisConnection, Mono<Void>> commands) {
        needsPrimary = true;
        Mono<Void> written = strong
                ? open.strong()
                        .write(
                                operations.stream().map(StoreOperation::key).toList(),
                                operations.stream()
                                        .mapToLong(RedisStateStore::sizeOf)
                                        .sum(),
                                commands,
                                error -> failures.notConfirmed(code, error))
                : commands.apply(open.link());
        return written.onErrorMap(error -> failures.of(code, error));
    }

    private static long sizeOf(StoreOperation operation) {
        return operation.key().length()
                + (operation instanceof StoreSet set ? set.value().bytes().length : 0L);
    }

    private PlannedWrite plan(Opened open, StoreOperation operation) {
        if (operation instanceof StoreSet set) {
            return isDocument(open, set.metadata())
                    ? PlannedWrite.setDocument(
                            set, JsonDocuments.document(set.key(), set.value().bytes()), defaultTtl)
                    : PlannedWrite.set(set, defaultTtl);
        }
        StoreDelete delete = (StoreDelete) operation;
        return PlannedWrite.delete(delete, isDocument(open, delete.metadata()));
    }

    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        return Mono.defer(() -> durability.admit(StateError.SAVE, writeEach(operations)));
    }

    private Mono<Void> writeEach(List<StoreOperation> operations) {
        return Mono.defer(() -> {
            Opened open = opened;
            if (open == null) {
                return Mono.error(failures.notOpen(StateError.SAVE));
            }
            boolean strong = operations.stream().anyMatch(RedisStateStore::isStrong);
            Map<String, Throwable> failed = new ConcurrentHashMap<>();
            return execute(
                            open,
                            operations,
                            strong,
                            StateError.SAVE,
                            link -> Flux.fromIterable(pages(operations))
                                    .concatMap(page -> writePage(open, link, page, failed), 1)
                                    .then())
                    .then(Mono.defer(
                            () -> failed.isEmpty() ? Mono.empty() : Mono.error(new BulkStateException(failed))));
        });
    }

    private static List<List<StoreOperation>> pages(List<StoreOperation> operations) {
        List<List<StoreOperation>> pages = new ArrayList<>();
        List<StoreOperation> page = new ArrayList<>();
        long bytes = 0;
        for (StoreOperation operation : operations) {
            if (page.size() == PAGE_COMMANDS || bytes >= PAGE_BYTES) {
                pages.add(page);
                page = new ArrayList<>();
                bytes = 0;
            }
            page.add(operation);
            bytes += sizeOf(operation);
        }
        pages.add(page);
        return pages;
    }

    /** Sends all operations at once, each as its own script call. */
    private Mono<Void> writePage(
            Opened open, RedisConnection link, List<StoreOperation> operations, Map<String, Throwable> failed) {
        List<PlannedTransaction> writes = new ArrayList<>(operations.size());
        for (StoreOperation operation : operations) {
            try {
                writes.add(PlannedTransaction.of(plan(open, operation)));
            } catch (StateStoreException e) {
                failed.put(operation.key(), e);
            }
        }
        List<AsyncCommand<String, byte[], Long>> calls =
                writes.stream().map(LuaScript::call).toList();
        link.dispatch(calls);
        return Mono.when(IntStream.range(0, calls.size())
                .mapToObj(i -> LuaScript.result(Mono.fromFuture(calls.get(i)), link, writes.get(i))
                        .doOnError(error ->
                                failed.put(writes.get(i).writes().get(0).key(), failures.of(StateError.SAVE, error)))
                        .onErrorComplete())
                .toList());
    }

    private static boolean isStrong(StoreOperation operation) {
        Consistency consistency =
                operation instanceof StoreSet set ? set.consistency() : ((StoreDelete) operation).consistency();
        return consistency == Consistency.STRONG;
    }

    private boolean isCluster() {
        return settings.topology() instanceof Cluster;
    }

    private static boolean isDocument(Opened open, Map<String, String> metadata) {
        return open.server().json() && JsonDocuments.isRequested(metadata);
    }

    /** A command of a Redis module, which Lettuce does not know. */
    private record Keyword(String text) implements ProtocolKeyword {

        @Override
        public byte[] getBytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
    }
}
