package dev.inlay.component.sqlite.internal.lock;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.lock.LockStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.lock.LockStoreKit;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.test.scheduler.VirtualTimeScheduler;

class SqliteLockStoreKitTests extends LockStoreKit {

    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path folder;

    @Override
    protected LockStore createStore(TimeSource time) {
        return manifest("locks.db").create(LockStore.class);
    }

    private TestManifest manifest(String file) {
        return TestManifest.of("lock.sqlite")
                .with("connectionString", folder.resolve(file).toString());
    }

    @Test
    void locksSurviveARestartAndTokensAClockThatIsSetBack() {
        LockStore before = manifest("restart.db").create(LockStore.class);
        long token = result(before.init().then(before.tryLock("k", "a", HOUR)));
        await(before.close());

        VirtualTimeScheduler epoch = VirtualTimeScheduler.create();
        LockStore after = manifest("restart.db").at(TimeSource.of(epoch)).create(LockStore.class);
        await(after.init());

        assertThat(await(after.tryLock("k", "b", HOUR))).isNull();
        assertThat(result(after.unlock("k", "a").then(after.tryLock("k", "b", HOUR))))
                .isGreaterThan(token);
        await(after.close());
    }

    @Test
    void aLazyStoreOpensItsFileAtTheFirstUseThatCanSucceed() throws IOException {
        LockStore lazy = manifest("later/locks.db").with("lazyInit", "true").create(LockStore.class);
        await(lazy.init().then(lazy.ping()));
        assertThat(folder.resolve("later")).doesNotExist();

        Files.createFile(folder.resolve("later"));
        assertThat(failureOf(lazy.tryLock("k", "a", HOUR))).hasMessageContaining("its folder cannot be made");
        Files.delete(folder.resolve("later"));

        assertThat(result(lazy.tryLock("k", "a", HOUR))).isPositive();
        await(lazy.ping().then(lazy.close()));
    }
}
