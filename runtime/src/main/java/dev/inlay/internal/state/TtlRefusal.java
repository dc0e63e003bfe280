package dev.inlay.internal.state;

import dev.inlay.error.CommonError;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.time.Duration;

/** Refuses a TTL in a store that would keep the value for ever. Dapr ignores such a TTL. */
public record TtlRefusal(String store, String cure) {

    /** For a store that has no way to let values expire. */
    public TtlRefusal(String store) {
        this(store, "use a store with the feature TTL");
    }

    /** @throws StateStoreException if the operation is a write with a TTL */
    public void check(StoreOperation operation) {
        if (operation instanceof StoreSet set && set.ttl() instanceof Duration ttl && ttl.isPositive()) {
            throw new StateStoreException(
                    CommonError.BAD_REQUEST,
                    CommonError.BAD_REQUEST.text(
                            "the value has a TTL, but the values of " + store + " do not expire (cure: " + cure + ")"),
                    null);
        }
    }
}
