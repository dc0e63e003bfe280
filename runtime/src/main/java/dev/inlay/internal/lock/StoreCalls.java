package dev.inlay.internal.lock;

import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** Calls the lock stores, with Dapr's checks in Dapr's order. */
final class StoreCalls implements RawLockClient {

    private static final ComponentClient.Rules<LockStore> RULES = new ComponentClient.Rules<>(
            LockStore.class, LockBlock.OBSERVATION, ComponentKind.LOCK, StoreCalls::missing, error -> false);

    private final ComponentLookup components;
    private final ComponentClient<LockStore> stores;

    StoreCalls(ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry) {
        this.components = components;
        this.stores = new ComponentClient<>(components, policies, telemetry, RULES);
    }

    private static InlayException missing(String store, boolean isConfigured, Throwable cause) {
        LockError code = isConfigured ? LockError.STORE_NOT_FOUND : LockError.STORE_NOT_CONFIGURED;
        return new InlayException(code, isConfigured ? code.text(store) : code.text(), cause);
    }

    @Override
    public Mono<Boolean> tryLock(String store, String resource, String owner, int expiryInSeconds) {
        if (expiryInSeconds <= 0) {
            return Mono.error(() -> InlayException.of(LockError.EXPIRY_NOT_POSITIVE, store));
        }
        Duration expiry = Duration.ofSeconds(expiryInSeconds);
        return call(
                Operation.TRY_LOCK,
                store,
                resource,
                owner,
                (locks, key) -> locks.tryLock(key, owner, expiry).hasElement());
    }

    @Override
    public Mono<UnlockStatus> unlock(String store, String resource, String owner) {
        return call(Operation.UNLOCK, store, resource, owner, (locks, key) -> locks.unlock(key, owner));
    }

    /** @param attempt gets the store and the key; the resiliency policy may repeat it */
    <T> Mono<T> call(
            Operation operation,
            String store,
            String resource,
            String owner,
            BiFunction<LockStore, String, Mono<T>> attempt) {
        UnaryOperator<Throwable> failure =
                error -> new InlayException(operation.failure, operation.failure.text(ErrorMessages.of(error)), error);
        return Mono.defer(() -> {
            if (stores.has(store) || !components.all(LockStore.class).isEmpty()) {
                LockKeys.check(store, resource, owner);
            }
            return stores.call(
                    store,
                    operation.name().toLowerCase(Locale.ROOT),
                    failure,
                    ready -> Mono.defer(() -> {
                        String key = LockKeys.of(ready.context(), resource, operation.failure);
                        return ready.attempt(() -> attempt.apply(ready.component(), key))
                                .onErrorMap(failure);
                    }));
        });
    }

    enum Operation {
        TRY_LOCK(LockError.TRY_LOCK),
        RENEW(LockError.TRY_LOCK),
        UNLOCK(LockError.UNLOCK);

        private final LockError failure;

        Operation(LockError failure) {
            this.failure = failure;
        }
    }
}
