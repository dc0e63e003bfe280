package dev.inlay.internal.lock;

import dev.inlay.component.ComponentContext;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Opens a store when it is first used, so that a default store costs nothing in an application without locks. */
public final class LazyLockStore implements LockStore {

    /** The metadata field that asks for this. */
    public static final String FIELD = "lazyInit";

    /** For which Reactor schedules no expiry. */
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final LockStore store;

    /** A failure is not cached, so the next call tries again. */
    private final Mono<LockStore> opened;

    private final Mono<Void> closed;
    private volatile boolean isUsed;
    private volatile boolean isOpen;
    private volatile boolean isClosed;

    private LazyLockStore(LockStore store) {
        this.store = store;
        this.opened = Mono.defer(this::open).cache(open -> FOREVER, error -> Duration.ZERO, () -> Duration.ZERO);
        this.closed = Mono.defer(() -> {
            isClosed = true;
            return isUsed ? store.close() : Mono.empty();
        });
    }

    /** The store itself unless its metadata has {@link #FIELD}. */
    public static LockStore ifRequested(ComponentContext context, LockStore store) {
        return isRequested(context) ? new LazyLockStore(store) : store;
    }

    public static boolean isRequested(ComponentContext context) {
        return context.metadata().flag(FIELD);
    }

    private Mono<LockStore> open() {
        isUsed = true;
        Mono<Void> refusal = Mono.error(() -> new IllegalStateException("the lock store is closed"));
        if (isClosed) {
            return refusal.thenReturn(store);
        }
        return store.init()
                .then(Mono.defer(() -> isClosed ? store.close().then(refusal) : Mono.empty()))
                .doOnSuccess(done -> isOpen = true)
                .thenReturn(store);
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        return opened.flatMap(open -> open.tryLock(key, owner, expiry));
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return opened.flatMap(open -> open.renew(key, owner, expiry));
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return opened.flatMap(open -> open.unlock(key, owner));
    }

    @Override
    public Mono<Void> ping() {
        return Mono.defer(() -> isOpen ? store.ping() : Mono.empty());
    }

    @Override
    public @Nullable String address() {
        return store.address();
    }

    @Override
    public Mono<Void> close() {
        return closed;
    }
}
