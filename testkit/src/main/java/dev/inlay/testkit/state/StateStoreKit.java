package dev.inlay.testkit.state;

import dev.inlay.component.Component;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * What every {@link StateStore} promises. A store's test extends this class, creates the store and, where the defaults
 * do not fit, overrides what differs; about 30 lines. The kit reads the features that the store declares ({@link
 * StateStore#features()}, {@link StateStore#checksValues()}) and tests those; it skips the tests of all others.
 *
 * <p>Every test runs on a fresh store. Nothing sleeps: a test moves the store's time ({@link #letTimePass}) or awaits
 * an expiry.
 */
public abstract class StateStoreKit
        implements ComponentRules,
                KeyValueRules,
                EtagRules,
                TtlRules,
                TransactionRules,
                ExpectedValueRules,
                ConcurrencyRules,
                KeyRules,
                QueryRules,
                ModelRules {

    private @Nullable StoreUnderTest underTest;

    /** A store without any values. The kit calls {@code init} and {@code close} on it. */
    protected abstract StateStore createStore() throws Exception;

    /** Another store with the same data, as a second process has it; null if processes cannot share the data. */
    protected @Nullable StateStore createSecondClient() throws Exception {
        return null;
    }

    /**
     * Breaks the connection between the store and its backing service. The store must recover by itself. Null if there
     * is no connection.
     */
    protected @Nullable Runnable connectionCut() {
        return null;
    }

    /** A failover of the store's backing service. Null if it has no replicas. */
    protected @Nullable Failover plannedFailover() throws Exception {
        return null;
    }

    /**
     * Moves the store's time on. Leave it as it is for a store that uses the system's time: the kit then awaits short
     * expiries.
     */
    protected void letTimePass(Duration time) {}

    /** An ETag that the store rejects as invalid, because it never makes such ones; null if it accepts any text. */
    protected @Nullable String malformedEtag() {
        return null;
    }

    /**
     * Whether a write or delete with an ETag is rejected if the key has no value. Dapr's Redis store accepts it, all
     * others reject it.
     */
    protected boolean rejectsEtagOfAbsentKey() {
        return true;
    }

    /** The metadata of queries, and of the writes of the values to find. */
    protected Map<String, String> queryMetadata() {
        return Map.of();
    }

    @BeforeEach
    final void openStore() throws Exception {
        StateStore store = createStore();
        underTest = new StoreUnderTest(this, store);
        Calls.await(store.init());
    }

    @AfterEach
    final void closeStore() {
        if (underTest != null) {
            underTest.close();
        }
    }

    @Override
    public final Component component() {
        return underTest().store();
    }

    @Override
    public final StoreUnderTest underTest() {
        return Objects.requireNonNull(underTest, "createStore() failed");
    }
}
