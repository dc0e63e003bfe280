package dev.inlay.internal.state;

import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Encrypts the values of another store. Keys are not encrypted, as in Dapr. Cannot check values in a transaction: the
 * store has only ciphertexts, which are different for equal values.
 */
class EncryptingStateStore implements StateStore {

    private static final String CONTENT_TYPE = "contentType";

    private final StateStore store;
    private final ValueCipher cipher;
    private final TimeSource time;

    EncryptingStateStore(StateStore store, ValueCipher cipher, TimeSource time) {
        this.store = store;
        this.cipher = cipher;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return store.init();
    }

    @Override
    public Mono<Void> close() {
        return store.close();
    }

    @Override
    public Set<StateFeature> features() {
        return store.features();
    }

    @Override
    public String colocatedKey(String key, String other) {
        return store.colocatedKey(key, other);
    }

    @Override
    public int maxTransactionSize() {
        return store.maxTransactionSize();
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        StoreGet read = withoutContentType(request);
        return (mayNeedPlainRead(request) ? getWhileMigrating(request, read) : store.get(read)).map(this::decrypt);
    }

    private boolean mayNeedPlainRead(StoreGet request) {
        return cipher.isMigrating()
                || (cipher.acceptsPlainValues() && request.metadata().containsKey(CONTENT_TYPE));
    }

    private Mono<StoredValue> getWhileMigrating(StoreGet original, StoreGet read) {
        return store.get(read)
                // A plain value may be a JSON document, which Redis only returns for the content type it was saved
                // with.
                .onErrorResume(
                        error -> original.metadata().containsKey(CONTENT_TYPE) && !StateExceptions.isUnavailable(error),
                        error -> store.get(original))
                .flatMap(stored -> isEncryptedOnRead(stored)
                        ? new PlainValues(store, cipher, time)
                                .encrypt(read.key(), stored)
                                .onErrorComplete(PlainValues::isConflict)
                                // The caller needs the new ETag.
                                .then(Mono.defer(() -> store.get(read)))
                        : Mono.just(stored));
    }

    /** {@link EncryptionMigration} cannot find the values of a store that does not list its keys. */
    private boolean isEncryptedOnRead(StoredValue stored) {
        return cipher.isMigrating()
                && !store.features().contains(StateFeature.KEYS_LIKE)
                && ValueCipher.isPlain(stored.value())
                && PlainValues.canReplace(stored);
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        if (requests.stream().anyMatch(this::mayNeedPlainRead)) {
            return StateStore.super.bulkGet(requests, parallelism);
        }
        return store.bulkGet(
                        requests.stream()
                                .map(EncryptingStateStore::withoutContentType)
                                .toList(),
                        parallelism)
                .map(this::decrypt);
    }

    StoreGetResult decrypt(StoreGetResult result) {
        if (result.value() == null) {
            return result;
        }
        try {
            return StoreGetResult.found(result.key(), decrypt(result.value()));
        } catch (IllegalArgumentException e) {
            return StoreGetResult.failed(result.key(), e);
        }
    }

    StoredValue decrypt(StoredValue stored) {
        return new StoredValue(cipher.decrypt(stored.value()), stored.etag(), stored.expiresAt(), stored.metadata());
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return Mono.defer(() -> store.set(encrypt(request)));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return store.delete(withoutContentType(request));
    }

    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        return Mono.defer(() -> store.bulk(encrypt(operations)));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return Mono.defer(() -> store.transact(encrypt(operations)));
    }

    List<StoreOperation> encrypt(List<StoreOperation> operations) {
        List<StoreOperation> encrypted = new ArrayList<>(operations.size());
        for (StoreOperation operation : operations) {
            encrypted.add(
                    operation instanceof StoreSet set ? encrypt(set) : withoutContentType((StoreDelete) operation));
        }
        return encrypted;
    }

    StoreSet encrypt(StoreSet set) {
        return new StoreSet(
                set.key(),
                cipher.encrypt(set.value()),
                set.etag(),
                set.concurrency(),
                set.consistency(),
                set.ttl(),
                withoutContentType(set.metadata()));
    }

    private static StoreGet withoutContentType(StoreGet get) {
        return new StoreGet(get.key(), get.consistency(), withoutContentType(get.metadata()));
    }

    private static StoreDelete withoutContentType(StoreDelete delete) {
        return new StoreDelete(
                delete.key(),
                delete.etag(),
                delete.concurrency(),
                delete.consistency(),
                withoutContentType(delete.metadata()));
    }

    /** Removes the content type: an encrypted value is never JSON that the store could keep as such. */
    private static Map<String, String> withoutContentType(Map<String, String> metadata) {
        if (!metadata.containsKey(CONTENT_TYPE)) {
            return metadata;
        }
        Map<String, String> others = new HashMap<>(metadata);
        others.remove(CONTENT_TYPE);
        return others;
    }

    @Override
    public Mono<Long> deleteWithPrefix(String prefix) {
        return store.deleteWithPrefix(prefix);
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return store.keysLike(pattern);
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return Mono.error(new UnsupportedOperationException("cannot query encrypted store"));
    }
}
