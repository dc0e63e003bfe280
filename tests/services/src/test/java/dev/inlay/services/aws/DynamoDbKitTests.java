package dev.inlay.services.aws;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.state.StateStoreKit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

class DynamoDbKitTests extends StateStoreKit {

    private final MotoServer server = MotoServer.shared();
    private final String table = server.createTable("key");
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @Override
    protected StateStore createStore() {
        return TestManifest.of("state.aws.dynamodb")
                .with(server.fields())
                .with(Map.of("table", table, "ttlAttributeName", "expires"))
                .at(TimeSource.of(clock))
                .create(StateStore.class);
    }

    @Override
    protected StateStore createSecondClient() {
        return createStore();
    }

    @Override
    protected void letTimePass(Duration time) {
        clock.advanceTimeBy(time);
    }

    /** An item of DynamoDB has at most 400 KiB, so the limit is lower. */
    @Override
    @Test
    public void values_of_a_mebibyte_are_kept() {
        StateStore store = (StateStore) component();
        byte[] large = new byte[400_000];
        new Random(1).nextBytes(large);

        await(store.set(new StoreSet("app||large", StateValue.raw(large))));

        assertThat(failureOf(store.set(new StoreSet("app||large", StateValue.raw(new byte[1 << 20])))))
                .hasMessageContaining("at most 409600");
        assertThat(result(store.get(new StoreGet("app||large"))).value().bytes())
                .isEqualTo(large);
    }
}
