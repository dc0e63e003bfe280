package dev.inlay.state;

import dev.inlay.time.TimeSource;
import java.util.List;
import reactor.core.publisher.Mono;

/** Encrypts the state of actors. Their fences stay plain, so that the store can compare them. */
final class EncryptingActorStore extends EncryptingStateStore {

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
        // The store cannot compare an encrypted value. It is only expected to detect daprd, which could not read it.
        List<ExpectedValue> comparable = expected.stream()
                .filter(each -> each.value() == null || each.key().equals(fence))
                .toList();
        return Mono.defer(() -> store.transactFenced(fence, encrypt(operations), comparable));
    }
}
