package dev.inlay.component.redis;

import dev.inlay.component.ComponentContext;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Warns of a server that is set up as a cache. It reads {@code INFO}, because managed services deny {@code CONFIG GET}. */
final class DurabilityCheck {

    private static final Logger LOG = LoggerFactory.getLogger(DurabilityCheck.class);

    private DurabilityCheck() {}

    /** Logs nothing for a user without the permission. In a Redis Cluster, it asks one node. */
    static Mono<Void> run(ComponentContext context, RedisConnection link) {
        return ServerProfile.info(link, "default")
                .flatMapIterable(DurabilityCheck::findings)
                .doOnNext(finding -> LOG.warn("{}: {}", context.displayName(), finding))
                .then();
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
