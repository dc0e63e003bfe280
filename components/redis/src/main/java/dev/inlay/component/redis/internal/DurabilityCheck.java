package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.ErrorCode;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Notices a server that is set up as a cache. A component with {@link #FIELD} then refuses writes, and others log a warning. It reads {@code INFO},
 * because managed services deny {@code CONFIG GET}, and such a component also refuses a server that denies {@code INFO}. In a Redis Cluster, it asks one node.
 * Thread-safe.
 */
public final class DurabilityCheck {

    /** The metadata field of the components that the starter has chosen by itself. */
    public static final String FIELD = "requireDurability";

    public static final String CONSENT = "To use this Redis as it is, set inlay.cluster.store=redis.";

    private static final Logger LOG = LoggerFactory.getLogger(DurabilityCheck.class);

    private final ComponentContext context;
    private final RedisConnectionSettings settings;

    /** Null unless writes are refused. */
    private volatile @Nullable RedisConnection refused;

    DurabilityCheck(ComponentContext context, RedisConnectionSettings settings) {
        this.context = context;
        this.settings = settings;
    }

    /** Connects to a server, and says why a component with {@link #FIELD} would refuse writes; empty if it would not. */
    public static Mono<String> refusalOf(RedisConnectionSettings settings, TimeSource time) {
        return Mono.usingWhen(
                RedisConnection.open(settings, null, time), link -> refusal(settings, link), RedisConnection::close);
    }

    private static Mono<String> refusal(RedisConnectionSettings settings, RedisConnection link) {
        return reasonsToRefuse(link)
                .filter(found -> !found.isEmpty())
                .map(found -> "Inlay stores nothing in the application's Redis at " + settings.address() + ", because "
                        + String.join(", and ", found) + ".");
    }

    boolean isRequired() {
        return context.metadata().flag(FIELD);
    }

    /** To be called when the component has connected. */
    Mono<Void> run(RedisConnection link) {
        if (isRequired()) {
            return reasonsToRefuse(link)
                    .doOnNext(found -> refused = found.isEmpty() ? null : link)
                    .then();
        }
        return ServerProfile.info(link, "default")
                .flatMapIterable(DurabilityCheck::findings)
                .doOnNext(finding -> LOG.warn("{}: {}", context.displayName(), finding))
                .then();
    }

    /**
     * Lets a write pass unless the server is refused. A refused server is asked again, so that its cure needs no restart.
     *
     * @param failure makes the component's exception of a text
     */
    <T> Mono<T> admit(Mono<T> write, Function<String, Throwable> failure) {
        RedisConnection link = refused;
        if (link == null) {
            return write;
        }
        return refusal(settings, link)
                .map(text -> text + " " + CONSENT)
                .onErrorResume(error -> Mono.just("Redis at " + settings.address() + ": " + RedisFailures.cause(error)))
                .flatMap(text -> Mono.error(failure.apply(text)))
                .then(write.doFirst(() -> refused = null));
    }

    /** As {@link #admit}, for a state store or a lock store. */
    <T> Mono<T> admit(ErrorCode code, Mono<T> write) {
        return refused == null
                ? write
                : admit(write, text -> StateStoreUnavailableException.withoutEffect(code, text, null));
    }

    private static Mono<List<String>> reasonsToRefuse(RedisConnection link) {
        return ServerProfile.info(link, "default")
                .map(info -> info.isEmpty()
                        ? List.of(
                                "its user may not run INFO, which shows whether Redis keeps its data (cure: add +info to the user's ACL)")
                        : findings(info));
    }

    static List<String> findings(String info) {
        List<String> findings = new ArrayList<>();
        // Managed services have a replica in place of the append-only file.
        if (field(info, "aof_enabled").equals("0")
                && field(info, "role").equals("master")
                && field(info, "connected_slaves").equals("0")) {
            findings.add(
                    "a restart of Redis loses all writes since its last snapshot (cure: set appendonly yes on the server)");
        }
        String policy = field(info, "maxmemory_policy");
        if (!policy.isEmpty()
                && !policy.equals("noeviction")
                && !field(info, "maxmemory").equals("0")) {
            findings.add("Redis evicts keys when its memory is full, because its maxmemory-policy is " + policy
                    + " (cure: set it to noeviction, and keep caches on another server)");
        }
        return findings;
    }

    private static String field(String info, String name) {
        Matcher line =
                Pattern.compile("^" + name + ":(\\S+)", Pattern.MULTILINE).matcher(info);
        return line.find() ? line.group(1) : "";
    }
}
