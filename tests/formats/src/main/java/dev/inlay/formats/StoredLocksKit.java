package dev.inlay.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.LockClient;
import dev.inlay.lock.UnlockStatus;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/**
 * What each fixture of locks has. In the application {@code shop}, the owner {@code ann} holds {@code Zürich} for an hour, and {@code bob} has
 * released {@code free}.
 */
public abstract class StoredLocksKit {

    protected static final Duration LIMIT = Duration.ofSeconds(60);

    /** The time of the release's calls. */
    private static final String WRITTEN = "2026-11-02T08:00:00Z";

    /** A century in microseconds. A token is at least the store's time, so only one that is ahead of it shows that it was read. */
    private static final long AHEAD = 3_155_760_000_000_000L;

    private static final String STORE = "locks";

    private @Nullable InlayRuntime runtime;

    /** Loads the fixture so that the hour has just begun, and returns the manifest for it. */
    protected abstract ComponentManifest load() throws Exception;

    /** Adds a number to the last token of {@code free}, where the release has stored it. Returns the sum. */
    protected abstract long raiseToken(long amount) throws Exception;

    protected static ComponentManifest manifest(String type, Map<String, String> metadata) {
        return ComponentManifest.of(STORE, type, "v1", metadata, ResourceSource.of("test"))
                .withInitTimeout(LIMIT);
    }

    protected final InlayRuntime start(ComponentManifest manifest, String now) {
        InlayRuntime built = new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .time(StoppedClock.at(now))
                .component(manifest)
                .build();
        runtime = built;
        built.start().block(LIMIT);
        return built;
    }

    @AfterEach
    protected final void stop() {
        if (runtime != null) {
            runtime.stop().block(LIMIT);
        }
    }

    @Test
    final void aLockOfTheReleaseExcludesOthersUntilItsOwnerReleasesIt() throws Exception {
        RawLockClient locks = start(load(), WRITTEN).client(RawLockClient.class);

        assertThat(locks.tryLock(STORE, "Zürich", "bob", 60).block(LIMIT)).isFalse();
        assertThat(locks.unlock(STORE, "Zürich", "bob").block(LIMIT)).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
        assertThat(locks.unlock(STORE, "free", "bob").block(LIMIT)).isEqualTo(UnlockStatus.LOCK_DOES_NOT_EXIST);
        assertThat(locks.unlock(STORE, "Zürich", "ann").block(LIMIT)).isEqualTo(UnlockStatus.SUCCESS);
        assertThat(locks.tryLock(STORE, "Zürich", "bob", 60).block(LIMIT)).isTrue();
    }

    @Test
    final void fencingTokensContinueAfterTheLastOfTheRelease() throws Exception {
        ComponentManifest manifest = load();
        long last = raiseToken(AHEAD);

        LockClient locks = start(manifest, WRITTEN).client(LockClient.class).store(STORE);

        assertThat(last).isGreaterThan(AHEAD);
        assertThat(locks.withLock("free", LIMIT, held -> Mono.just(held.fencingToken()))
                        .block(LIMIT))
                .isEqualTo(last + 1);
    }
}
