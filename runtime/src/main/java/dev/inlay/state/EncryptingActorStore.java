package dev.inlay.state;

import dev.inlay.state.internal.EncryptedValues;
import dev.inlay.time.TimeSource;
import java.util.List;
import reactor.core.publisher.Mono;

/** Encrypts the state of actors. Their fences stay plain, so that the store can compare them. */
final class EncryptingActorStore extends EncryptingStateStore implements EncryptedValues {

    private final StateStore store;

    EncryptingActorStore(StateStore store, ValueCipher cipher, TimeSource time) {
        super(store, cipher, time);
        this.store = store;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return ActorStateAccess.isFence(request.key()) ? store.get(request) : super.get(request);
    }

    @Override
    StoreSet encrypt(StoreSet set) {
        return ActorStateAccess.isFence(set.key()) ? set : super.encrypt(set);
    }

    @Override
    public boolean checksValues() {
        return store.checksValues();
    }

    @Override
    public Mono<Void> transactFenced(String fence, List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> store.transactFenced(fence, encrypt(operations), expected));
    }
}
