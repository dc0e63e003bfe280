package dev.inlay.internal.contract;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and lists the work that waits. Each cause counts once, however much work it concerns. Thread-safe. */
final class WaitReports {

    private static final Logger LOG = LoggerFactory.getLogger(Contracts.class);

    /** Waiting work is offered again well within this time. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);

    /** A deployment has usually ended by then. */
    private static final Duration PEER_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_CAUSES = 200;

    private final TimeSource time;
    private final Map<String, WaitingWork> waits = new LinkedHashMap<>();
    private final Map<String, Instant> warnings = new HashMap<>();

    WaitReports(TimeSource time) {
        this.time = time;
    }

    synchronized void waits(ContractEntry entry, NotUnderstoodException cause) {
        Instant now = time.now();
        forgetOld(now);
        String key = entry.key() + ": " + cause.reason();
        WaitingWork earlier = waits.get(key);
        if (earlier == null && waits.size() >= MAX_CAUSES) {
            return;
        }
        Instant since = earlier == null ? now : earlier.since();
        waits.put(
                key,
                new WaitingWork(
                        entry.kind(),
                        entry.name(),
                        cause.reason(),
                        cause.cure(),
                        cause.isUnderstoodByPeer(),
                        since,
                        now));
        if (cause.isUnderstoodByPeer() && since.plus(PEER_TIMEOUT).isAfter(now)) {
            if (earlier == null) {
                LOG.info("Stored work of the {} is left to another instance, because {}", entry, cause.reason());
            }
        } else if (!warnings.getOrDefault(key, Instant.MIN)
                .plus(WARNING_INTERVAL)
                .isAfter(now)) {
            warnings.put(key, now);
            LOG.warn("Stored work of the {} waits, because {} (cure: {})", entry, cause.reason(), cause.cure());
        }
    }

    synchronized List<WaitingWork> list() {
        forgetOld(time.now());
        return List.copyOf(waits.values());
    }

    private void forgetOld(Instant now) {
        waits.values().removeIf(wait -> wait.last().plus(FORGET_AFTER).isBefore(now));
        warnings.keySet().retainAll(waits.keySet());
    }
}
