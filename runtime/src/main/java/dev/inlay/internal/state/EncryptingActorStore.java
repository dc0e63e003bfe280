package dev.inlay.internal.state;

import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.state.ValueCipher.Actors;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Encrypts the state of actors. Their fences stay plain, so that the store can compare them. So does the metadata of a workflow, which is
 * its fence and has only counters, unless the store has {@link Actors#ALL}.
 */
final class EncryptingActorStore extends EncryptingStateStore implements EncryptedValues {

    private final StateStore store;
    private final Actors scope;
    private final ValueCipher lenient;
    private final PlainValues replacements;

    EncryptingActorStore(StateStore store, ValueCipher cipher, Actors scope, TimeSource time) {
        super(store, scope == Actors.ALL ? cipher : cipher.acceptingPlainValues(), time);
        this.store = store;
        this.scope = scope;
        this.lenient = cipher.acceptingPlainValues();
        this.replacements = new PlainValues(store, cipher, time);
    }

    /** Whether a complete key has an encrypted value. */
    static boolean covers(Actors scope, String key) {
        return scope != Actors.PLAIN
                && !ActorStateAccess.isFence(key)
                && (scope == Actors.ALL || !isMetadataOfWorkflow(key));
    }

    private static boolean isMetadataOfWorkflow(String key) {
        return key.endsWith(KeyPrefix.SEPARATOR + "metadata")
                && key.startsWith(
                        InternalActorTypes.PREFIX, key.indexOf(KeyPrefix.SEPARATOR) + KeyPrefix.SEPARATOR.length());
    }

    @Override
    public boolean encrypts(String key) {
        return covers(scope, key);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        String key = request.key();
        if (isMetadataOfWorkflow(key)) {
            return store.get(request).flatMap(stored -> metadata(key, stored));
        } else if (ActorStateAccess.isFence(key)) {
            return store.get(request);
        }
        return scope == Actors.PLAIN ? store.get(request).map(this::decrypt) : super.get(request);
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return lenient.isMigrating()
                ? super.bulkGet(requests, parallelism)
                : store.bulkGet(requests, parallelism).concatMap(this::ofBulk);
    }

    private Mono<StoreGetResult> ofBulk(StoreGetResult result) {
        StoredValue stored = result.value();
        if (stored == null || ActorStateAccess.isFence(result.key())) {
            return Mono.just(result);
        }
        return isMetadataOfWorkflow(result.key())
                ? metadata(result.key(), stored).map(plain -> StoreGetResult.found(result.key(), plain))
                : Mono.just(decrypt(result));
    }

    /** A store that had {@link Actors#ALL} has encrypted metadata, which the next commit of the workflow could never match. */
    private Mono<StoredValue> metadata(String key, StoredValue stored) {
        StateValue plain = lenient.decrypt(stored.value());
        StoredValue result = new StoredValue(plain, stored.etag(), stored.expiresAt(), stored.metadata());
        return scope == Actors.ALL || ValueCipher.isPlain(stored.value()) || !PlainValues.canReplace(stored)
                ? Mono.just(result)
                : replacements
                        .replace(key, stored, plain)
                        .onErrorComplete(PlainValues::isConflict)
                        .thenReturn(result);
    }

    @Override
    StoreSet encrypt(StoreSet set) {
        return covers(scope, set.key()) ? super.encrypt(set) : set;
    }

    @Override
    public boolean checksValues() {
        return store.checksValues();
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> store.transact(encrypt(operations), expected));
    }

    @Override
    public Mono<Void> transactFenced(String fence, List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> store.transactFenced(fence, encrypt(operations), expected));
    }
}
