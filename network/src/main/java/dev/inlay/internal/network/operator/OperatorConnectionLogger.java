package dev.inlay.internal.network.operator;

import dev.inlay.internal.network.peer.GoStatus;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line when the connection to the operator is lost and one when it is restored, however many calls fail.
 * Thread-safe.
 */
final class OperatorConnectionLogger {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorConnectionLogger.class);

    private final String address;
    private final Set<OperatorKind> disconnected = new HashSet<>();

    OperatorConnectionLogger(String address) {
        this.address = address;
    }

    /** The stream of a kind has failed. */
    void disconnected(OperatorKind kind, Throwable reason) {
        boolean isFirst;
        synchronized (disconnected) {
            isFirst = disconnected.isEmpty();
            disconnected.add(kind);
        }
        if (isFirst) {
            LOG.warn(
                    "The connection to the operator at {} is lost ({}); reconnecting, the known manifests stay in use",
                    address,
                    GoStatus.reason(reason));
        } else {
            LOG.debug("the stream of {} updates has failed: {}", kind.kind(), GoStatus.reason(reason));
        }
    }

    /** The stream of a kind has been restored. */
    void reconnected(OperatorKind kind) {
        boolean isLast;
        synchronized (disconnected) {
            isLast = disconnected.remove(kind) && disconnected.isEmpty();
        }
        if (isLast) {
            LOG.info("The connection to the operator at {} is restored", address);
        }
    }
}
