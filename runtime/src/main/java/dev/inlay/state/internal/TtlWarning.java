package dev.inlay.state.internal;

import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says once that a store keeps values for ever. Dapr accepts a TTL for such a store too, and ignores it. Thread-safe. */
public final class TtlWarning {

    private static final Logger LOG = LoggerFactory.getLogger(TtlWarning.class);

    private final String store;
    private final String cure;
    private final AtomicBoolean isGiven = new AtomicBoolean();

    /** For a store that has no way to let values expire. */
    public TtlWarning(String store) {
        this(store, "use a store with the feature TTL");
    }

    public TtlWarning(String store, String cure) {
        this.store = store;
        this.cure = cure;
    }

    /** Logs the warning if this is the first write with a TTL. */
    public void check(StoreOperation operation) {
        Duration ttl = operation instanceof StoreSet set ? set.ttl() : null;
        if (ttl != null && ttl.compareTo(Duration.ZERO) > 0 && !isGiven.getAndSet(true)) {
            LOG.warn("{}: values do not expire, although a write has a TTL (cure: {})", store, cure);
        }
    }
}
