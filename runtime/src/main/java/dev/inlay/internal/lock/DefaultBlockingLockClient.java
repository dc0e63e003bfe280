package dev.inlay.internal.lock;

import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Waits for the results of a {@link LockClient}. */
record DefaultBlockingLockClient(LockClient client) implements BlockingLockClient {

    private static final String CALL = "a call for a lock";
    private static final String REACTIVE_CLIENT = "LockClient";

    @Override
    public <T extends @Nullable Object> T withLock(
            String resource, Duration maxWait, Function<BlockingHeldLock, T> work) {
        try (Held held = acquire(resource, maxWait)) {
            T result = work.apply(held);
            if (!held.release()) {
                throw InlayException.of(LockError.LOST, resource);
            }
            return result;
        }
    }

    @Override
    public Optional<BlockingHeldLock> tryLock(String resource) {
        return Optional.ofNullable(await(client.tryLock(resource))).map(Held::new);
    }

    @Override
    public BlockingHeldLock lock(String resource, Duration maxWait) {
        return acquire(resource, maxWait);
    }

    private Held acquire(String resource, Duration maxWait) {
        return new Held(Objects.requireNonNull(await(client.lock(resource, maxWait))));
    }

    @Override
    public BlockingLockClient store(String name) {
        return client.store(name).blocking();
    }

    @Override
    public BlockingLockClient lease(Duration lease) {
        return client.lease(lease).blocking();
    }

    private static <T> @Nullable T await(Mono<T> call) {
        return BlockingCalls.await(call, CALL, REACTIVE_CLIENT);
    }

    private record Held(HeldLock lock) implements BlockingHeldLock {

        @Override
        public String resource() {
            return lock.resource();
        }

        @Override
        public long fencingToken() {
            return lock.fencingToken();
        }

        @Override
        public boolean isHeld() {
            return lock.isHeld();
        }

        @Override
        public void onLost(Runnable listener) {
            lock.whenLost()
                    .publishOn(Schedulers.boundedElastic())
                    .then(Mono.fromRunnable(listener))
                    .subscribe();
        }

        @Override
        public void close() {
            release();
        }

        /** Listeners commonly interrupt the holder, which must not keep it from releasing. */
        boolean release() {
            return Objects.requireNonNull(BlockingCalls.awaitDespiteInterrupt(lock.release(), CALL, REACTIVE_CLIENT));
        }
    }
}
