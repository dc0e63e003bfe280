package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.CommonError;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import io.lettuce.core.output.IntegerOutput;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Locks in Redis. A lock has the key and the value that Dapr gives it, so the last fencing token is in a key of its own: one for the
 * database, or in a cluster one for each slot.
 */
final class RedisLockStore implements LockStore {

    private static final Logger LOG = LoggerFactory.getLogger(RedisLockStore.class);
    private static final String TOKEN_KEY = "inlay:lock-token";

    private final ComponentContext context;
    private final ComponentLink link;
    private final DurabilityCheck durability;

    RedisLockStore(ComponentContext context, ApplicationRedis application) {
        this.context = context;
        this.link = new ComponentLink(context, application);
        this.durability = new DurabilityCheck(context, link.settings());
    }

    @Override
    public Mono<Void> init() {
        return link.open(
                () -> LuaScript.LOCK,
                opened -> ServerProfile.countReplicas(opened)
                        .doOnNext(this::warnOfReplicas)
                        .then(durability.isRequired() ? durability.run(opened) : Mono.empty()));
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
        String tokenKey = link.settings().topology() instanceof RedisConnectionSettings.Cluster
                ? TOKEN_KEY + SlotKeys.tag(PlannedTransaction.slotOf(key))
                : TOKEN_KEY;
        return durability
                .admit(CommonError.INTERNAL, run(LuaScript.LOCK, List.of(key, tokenKey), owner, expiry))
                .filter(token -> token > 0);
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
        return link.use(open -> script.run(open, () -> new IntegerOutput<>(RedisConnection.CODEC), keys, values -> {
            values.add(owner.getBytes(StandardCharsets.UTF_8));
            if (expiry != null) {
                values.add(expiry.toMillis());
            }
        }));
    }

    @Override
    public Mono<Void> ping() {
        return link.use(RedisConnection::probeWrites);
    }

    @Override
    public String address() {
        return link.settings().address();
    }

    @Override
    public Mono<Void> close() {
        return link.close();
    }
}
