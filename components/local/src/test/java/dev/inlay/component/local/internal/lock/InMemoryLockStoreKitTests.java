package dev.inlay.component.local.internal.lock;

import dev.inlay.lock.LockStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.lock.LockStoreKit;
import dev.inlay.time.TimeSource;

class InMemoryLockStoreKitTests extends LockStoreKit {

    private final LockStore store = TestManifest.of("lock.in-memory").create(LockStore.class);

    @Override
    protected LockStore createStore(TimeSource time) {
        return store;
    }
}
