package dev.inlay.component.mongodb.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.MongoTimeoutException;
import dev.inlay.error.StateError;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.testkit.component.TestManifest;
import org.junit.jupiter.api.Test;

class MongoFailuresTests {

    private final MongoFailures failures = new MongoFailures(MongoMetadata.of(
            TestManifest.of("state.mongodb").with("host", "db:27017").context()));

    @Test
    void onlyTheWaitForAServerIsATimeoutWithoutEffect() {
        assertThat(reported(new MongoTimeoutException("no server"))).hasFieldOrPropertyWithValue("withoutEffect", true);
        assertThat(reported(new MongoOperationTimeoutException("no reply")))
                .hasFieldOrPropertyWithValue("withoutEffect", false);
    }

    private StateStoreUnavailableException reported(MongoTimeoutException timeout) {
        return (StateStoreUnavailableException) failures.of(StateError.SAVE, timeout);
    }
}
