package dev.inlay.component.redis;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.CommonError;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import io.lettuce.core.output.IntegerOutput;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Locks in Redis. A lock has the key and the value that Dapr gives it, so the last fencing token is in a key of its own: one for the
 * database, or in a cluster one for each slot.
 */
final class RedisLockStore implements LockStore {

    private static final Logger LOG = LoggerFactory.getLogger(RedisLockStore.class);
    private static final String TOKEN_KEY = "inlay:lock-token";

    private final ComponentContext context;
    private final ApplicationRedis application;
    private final RedisConnectionSettings settings;
    private final RedisFailures failures;
    private final AtomicReference<@Nullable RedisConnection> link = new AtomicReference<>();

    RedisLockStore(ComponentContext context, ApplicationRedis application) {
        this.context = context;
        this.application = application;
        this.settings = application.settings(context);
        this.failures = new RedisFailures(context.displayName(), settings);
    }

    @Override
    public Mono<Void> init() {
        // The scripts are read from files, which an event loop must not do.
        return Mono.fromSupplier(LuaScript::values)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(scripts ->
                        RedisConnection.open(settings, application.resources(context, settings), context.time()))
                .flatMap(opened -> opened.probeWrites()
                        .then(ServerProfile.countReplicas(opened))
                        .doOnNext(this::warnOfReplicas)
                        .doOnSuccess(replicas -> link.set(opened))
                        .onErrorResume(error -> opened.close().then(Mono.error(error))))
                .onErrorMap(failures::notConnected)
                .then();
    }

    private void warnOfReplicas(int replicas) {
        if (replicas > 0) {
            LOG.warn(
                    "{}: Redis replicates asynchronously, so after a failover a lock can have two holders. Where that matters, check the"
                            + " fencing token (see docs/locks.md)",
                    context.displayName());
        }
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        String tokenKey = settings.topology() instanceof RedisConnectionSettings.Cluster
                ? TOKEN_KEY + SlotKeys.tag(PlannedTransaction.slotOf(key))
                : TOKEN_KEY;
        return run(LuaScript.LOCK, List.of(key, tokenKey), owner, expiry).filter(token -> token > 0);
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return run(LuaScript.OWN_LOCK, List.of(key), owner, expiry).map(reply -> reply > 0);
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return run(LuaScript.OWN_LOCK, List.of(key), owner, null).map(reply -> switch (Long.signum(reply)) {
            case 1 -> UnlockStatus.SUCCESS;
            case 0 -> UnlockStatus.LOCK_DOES_NOT_EXIST;
            default -> UnlockStatus.LOCK_BELONGS_TO_OTHERS;
        });
    }

    private Mono<Long> run(LuaScript script, List<String> keys, String owner, @Nullable Duration expiry) {
        return withLink(open -> script.run(open, () -> new IntegerOutput<>(RedisConnection.CODEC), keys, values -> {
            values.add(owner.getBytes(StandardCharsets.UTF_8));
            if (expiry != null) {
                values.add(expiry.toMillis());
            }
        }));
    }

    private <T> Mono<T> withLink(Function<RedisConnection, Mono<T>> work) {
        return Mono.defer(() -> {
            RedisConnection open = link.get();
            return open == null
                    ? Mono.error(failures.notOpen(CommonError.INTERNAL))
                    : work.apply(open).onErrorMap(error -> failures.of(CommonError.INTERNAL, error));
        });
    }

    @Override
    public Mono<Void> ping() {
        return withLink(RedisConnection::probeWrites);
    }

    @Override
    public String address() {
        return settings.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> Mono.justOrEmpty(link.getAndSet(null))).flatMap(RedisConnection::close);
    }
}
