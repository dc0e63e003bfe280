package dev.inlay.component.redis.internal;

import dev.inlay.time.TimeSource;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Makes one consumer the active one of its group: a key in Redis with its name, which ends by itself if it is not renewed.
 */
final class ConsumerLease {

    /** Sets the remaining time if the key still has this owner. Without any time left, it is deleted. */
    private static final String EXTEND = """
            if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
            return redis.call('PEXPIRE', KEYS[1], ARGV[2])
            """;

    private final RedisConnection link;
    private final String key;
    private final byte[] owner;
    private final Duration duration;
    private final TimeSource time;

    ConsumerLease(ConsumerGroup group, String owner, Duration duration, TimeSource time) {
        this.link = group.link();
        this.key = "inlay:active:" + group.name() + ":" + group.topic();
        this.owner = owner.getBytes(StandardCharsets.UTF_8);
        this.duration = duration;
        this.time = time;
    }

    /** Waits until no other consumer has the lease, and takes it. */
    Mono<String> take() {
        return link.call(commands ->
                        commands.set(key, owner, SetArgs.Builder.nx().px(duration)))
                .repeatWhenEmpty(attempts -> attempts.delayElements(duration.dividedBy(3), time.scheduler()));
    }

    /** Renews the lease. Fails if that was impossible for so long that another consumer could soon take it. */
    Mono<Void> keep() {
        Mono<Void> renewed = extend(duration)
                .flatMap(kept -> kept ? Mono.<Void>empty() : Mono.error(new LostException()))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, duration.dividedBy(20))
                        .filter(error -> !(error instanceof LostException))
                        .scheduler(time.scheduler()))
                .timeout(duration.dividedBy(2), Mono.error(LostException::new), time.scheduler());
        return Mono.delay(duration.dividedBy(3), time.scheduler())
                .then(renewed)
                .repeat()
                .then();
    }

    /** Lets another consumer take the lease immediately. */
    Mono<Void> end() {
        return extend(Duration.ZERO).onErrorComplete().then();
    }

    private Mono<Boolean> extend(Duration left) {
        byte[] millis = Long.toString(left.toMillis()).getBytes(StandardCharsets.US_ASCII);
        return link.call(
                commands -> commands.eval(EXTEND, ScriptOutputType.BOOLEAN, new String[] {key}, owner, millis));
    }

    private static final class LostException extends RedisException {

        private static final long serialVersionUID = 1;

        LostException() {
            super("another instance can be the active one now, because Redis did not answer for too long");
        }
    }
}
