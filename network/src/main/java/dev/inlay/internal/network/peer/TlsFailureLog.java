package dev.inlay.internal.network.peer;

import dev.inlay.time.TimeSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs TLS failures, within a {@link PeerLogLimit}. Thread-safe. */
final class TlsFailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(TlsFailureLog.class);

    private final PeerLogLimit limit;

    TlsFailureLog(TimeSource time) {
        this.limit = new PeerLogLimit(time);
    }

    /** @param peer name or address of the other side */
    void log(String peer, String reason) {
        if (limit.isDue(peer)) {
            LOG.warn("TLS connection failed: {} {}", peer, reason);
        }
    }
}
