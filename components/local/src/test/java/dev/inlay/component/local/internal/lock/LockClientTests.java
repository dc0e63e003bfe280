package dev.inlay.component.local.internal.lock;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A runtime and its store have clocks of their own, so that the holder can be paused while the time of the store passes. */
class LockClientTests {

    private static final Duration LEASE = Duration.ofSeconds(30);

    private final VirtualTimeScheduler clientTime = VirtualTimeScheduler.create();
    private final VirtualTimeScheduler storeTime = VirtualTimeScheduler.create();
    private final InMemoryLockStore server = new InMemoryLockStore(TimeSource.of(storeTime));
    private final Network network = new Network();
    private final List<InlayRuntime> runtimes = new ArrayList<>();
    private final LockClient locks = start(Map.of()).client(LockClient.class);

    private InlayRuntime start(Map<String, String> metadata, Path... resources) {
        InlayRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withResourcesPaths(List.of(resources)))
                .time(TimeSource.of(clientTime))
                .factories(List.of(network))
                .hotReload(network, Duration.ofMinutes(1))
                .component(
                        ComponentManifest.of("lockstore", "lock.test", "v1", metadata, ResourceSource.of("the test")))
                .build();
        runtimes.add(runtime);
        runtime.start().block(Calls.TIMEOUT);
        return runtime;
    }

    @AfterEach
    void stop() {
        runtimes.forEach(runtime -> runtime.stop().block(Calls.TIMEOUT));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            storeTime.advanceTimeBy(Duration.ofSeconds(1));
            clientTime.advanceTimeBy(Duration.ofSeconds(1));
        }
    }

    private boolean isFree() {
        return result(server.unlock("lock||shop||report", "nobody")) == UnlockStatus.LOCK_DOES_NOT_EXIST;
    }

    private static void assertFails(Mono<?> call, LockError code) {
        assertThat(failureOf(call))
                .isInstanceOfSatisfying(
                        InlayException.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    @Test
    void aLockIsRenewedUntilItIsReleased() {
        HeldLock held = result(locks.tryLock("report"));
        CompletableFuture<Void> lost = held.whenLost().toFuture();

        pass(600);
        assertThat(held.isHeld()).isTrue();
        assertThat(await(locks.tryLock("report"))).isNull();

        assertThat(result(held.release())).isTrue();
        assertThat(result(held.release())).isTrue();
        int calls = network.calls.get();
        pass(60);
        assertThat(network.calls).hasValue(calls);
        assertThat(held.isHeld()).isFalse();
        assertThat(lost).isNotDone();
        assertThat(result(locks.tryLock("report")).fencingToken()).isGreaterThan(held.fencingToken());
    }

    @Test
    void aLockSurvivesAnOutageThatEndsWithinItsLease() {
        HeldLock held = result(locks.tryLock("report"));

        network.next = call -> Mono.error(new IllegalStateException("down"));
        pass(25);
        network.next = call -> call;
        pass(60);

        assertThat(held.isHeld()).isTrue();
        assertThat(isFree()).isFalse();
    }

    @Test
    void aHolderWithoutAnswersLearnsOfTheLossBeforeAnotherCanGetTheLock() {
        HeldLock held = result(locks.tryLock("report"));
        CompletableFuture<Void> lost = held.whenLost().toFuture();
        network.next = call -> Mono.never();

        pass(29);
        assertThat(lost).isNotDone();
        storeTime.advanceTimeBy(Duration.ofMillis(900));
        clientTime.advanceTimeBy(Duration.ofMillis(900));

        assertThat(lost).isCompleted();
        assertThat(held.isHeld()).isFalse();
        assertThat(isFree()).isFalse();
    }

    @Test
    void aLeaseCountsFromTheRequestAndNotFromTheResponse() {
        network.next = call -> call.delayElement(Duration.ofSeconds(20), clientTime);
        CompletableFuture<HeldLock> slow = locks.tryLock("report").toFuture();
        network.next = call -> Mono.never();

        pass(30);

        assertThat(isFree()).isTrue();
        assertThat(slow.join().isHeld()).isFalse();
    }

    @Test
    void aGrantThatArrivesAfterItsLeaseIsNoLock() {
        network.next = call -> call.delayElement(Duration.ofSeconds(31), clientTime);
        CompletableFuture<HeldLock> late = locks.tryLock("report").toFuture();
        network.next = call -> call;
        storeTime.advanceTimeBy(Duration.ofSeconds(31));
        HeldLock other = result(locks.tryLock("report"));

        clientTime.advanceTimeBy(Duration.ofSeconds(31));

        assertThat(late).succeedsWithin(Calls.TIMEOUT).isNull();
        assertThat(other.isHeld()).isTrue();
        assertThat(isFree()).isFalse();
    }

    @Test
    void aRequestThatWaitsLongerThanALeaseForItsStoreGetsTheLock() {
        network.next = call -> call.delaySubscription(Duration.ofSeconds(31), clientTime);
        CompletableFuture<HeldLock> late = locks.tryLock("report").toFuture();
        network.next = call -> call;

        pass(100);

        assertThat(late).succeedsWithin(Calls.TIMEOUT).matches(HeldLock::isHeld);
        assertThat(isFree()).isFalse();
    }

    @Test
    void aPausedHolderLosesItsLockToOneWithAGreaterToken() {
        HeldLock paused = result(locks.tryLock("report"));
        CompletableFuture<Void> lost = paused.whenLost().toFuture();

        storeTime.advanceTimeBy(LEASE);
        HeldLock next = result(locks.tryLock("report"));
        pass(10);

        assertThat(lost).isCompleted();
        assertThat(next.fencingToken()).isGreaterThan(paused.fencingToken());
        assertThat(result(paused.release())).isFalse();
        assertThat(result(next.release())).isTrue();
    }

    @Test
    void aWaiterGetsTheLockWhenItIsReleasedOrGivesUp() {
        HeldLock held = result(locks.tryLock("report"));
        assertFails(locks.lock("report", Duration.ZERO), LockError.TIMEOUT);
        CompletableFuture<HeldLock> impatient =
                locks.lock("report", Duration.ofSeconds(5)).toFuture();
        CompletableFuture<HeldLock> patient =
                locks.lock("report", Duration.ofMinutes(5)).toFuture();

        pass(4);
        assertThat(impatient).isNotDone();
        pass(100);
        assertFails(Mono.fromFuture(impatient), LockError.TIMEOUT);
        assertThat(patient).isNotDone();

        result(held.release());
        pass(1);
        assertThat(patient).isCompleted();
    }

    @Test
    void withLockReleasesAfterAResultAFailureAndACancellation() {
        Mono<String> done = locks.withLock("report", Duration.ZERO, held -> Mono.just("done"));
        assertThat(result(done)).isEqualTo("done");
        Mono<String> empty = locks.withLock("report", Duration.ZERO, held -> Mono.empty());
        assertThat(await(empty)).isNull();
        assertThat(failureOf(locks.withLock("report", Duration.ZERO, held -> {
                    throw new IllegalStateException("failed");
                })))
                .hasMessage("failed");
        Disposable running =
                locks.withLock("report", Duration.ZERO, held -> Mono.never()).subscribe();
        assertThat(isFree()).isFalse();

        running.dispose();

        assertThat(isFree()).isTrue();
    }

    @Test
    void withLockCancelsTheWorkWhenTheLockIsLost() {
        AtomicBoolean isCancelled = new AtomicBoolean();
        CompletableFuture<Object> work = locks.withLock(
                        "report", Duration.ZERO, held -> Mono.never().doOnCancel(() -> isCancelled.set(true)))
                .toFuture();

        server.clear();
        pass(10);

        assertThat(isCancelled).isTrue();
        assertFails(Mono.fromFuture(work), LockError.LOST);
    }

    @Test
    void withLockReportsALossThatNoRenewalHasNoticed() {
        assertFails(locks.withLock("report", Duration.ZERO, held -> Mono.fromRunnable(server::clear)), LockError.LOST);
        assertThatThrownBy(() -> locks.blocking().withLock("report", Duration.ZERO, held -> {
                    server.clear();
                    return "done";
                }))
                .hasMessageContaining("was lost");
    }

    @Test
    void aLockThatArrivesAfterACancellationIsReleased() {
        network.next = call -> call.delaySubscription(Duration.ofSeconds(2), clientTime);
        Disposable request = locks.tryLock("report").subscribe();
        network.next = call -> call;

        request.dispose();
        pass(2);

        assertThat(network.calls).hasValue(2);
        assertThat(isFree()).isTrue();
    }

    @Test
    void aRetryAfterALostResponseDoesNotWaitForItsOwnLock(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("resiliency.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: retries}
                spec:
                  policies:
                    retries:
                      DefaultLockComponentOutboundRetryPolicy: {policy: constant, duration: 1s, maxRetries: 1}
                """);
        LockClient retrying = start(Map.of(), folder).client(LockClient.class);
        network.next = call -> {
            network.next = later -> later;
            return call.then(Mono.error(new IllegalStateException("connection reset")));
        };
        CompletableFuture<HeldLock> held = retrying.tryLock("report").toFuture();

        pass(1);

        assertThat(held).isCompletedWithValueMatching(lock -> lock != null && lock.isHeld());
    }

    @Test
    void aBlockingWithLockLetsItsCodeEndAndThenReportsTheLoss() {
        AtomicBoolean hasEnded = new AtomicBoolean();

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> locks.blocking().withLock("report", Duration.ZERO, held -> {
                    server.clear();
                    pass(10);
                    assertThat(held.isHeld()).isFalse();
                    assertThat(Thread.currentThread().isInterrupted()).isFalse();
                    result(server.tryLock("lock||shop||report", "next", LEASE));
                    return hasEnded.getAndSet(true);
                }))
                .matches(error -> error.code() == LockError.LOST);

        assertThat(hasEnded).isTrue();
        assertThat(result(server.unlock("lock||shop||report", "next"))).isEqualTo(UnlockStatus.SUCCESS);
    }

    @Test
    void aBlockingHolderIsToldOfTheLossAndCanCloseWhileInterrupted() {
        CompletableFuture<Boolean> told = new CompletableFuture<>();
        try (BlockingHeldLock held =
                locks.blocking().lease(Duration.ofSeconds(3)).lock("report", Duration.ZERO)) {
            held.onLost(() -> told.complete(Schedulers.isInNonBlockingThread()));
            assertThat(locks.blocking().tryLock("report")).isEmpty();
            server.clear();
            pass(1);
            assertThat(result(Mono.fromFuture(told))).isFalse();
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aRuntimeThatStopsTellsTheHoldersAndLetsTheirLocksExpire() {
        CompletableFuture<Void> lost =
                result(locks.tryLock("report")).whenLost().toFuture();

        runtimes.remove(0).stop().block(Calls.TIMEOUT);

        assertThat(lost).isCompleted();
        assertThat(isFree()).isFalse();
        pass(30);
        assertThat(isFree()).isTrue();
    }

    @Test
    void aLockSurvivesAReloadOfItsStoreUnlessItsKeyChanges(@TempDir Path folder) throws IOException {
        writeStore(folder, "appid");
        HeldLock held = result(start(Map.of(), folder)
                .client(LockClient.class)
                .store("reloaded")
                .tryLock("report"));

        reload(folder, "shop");
        pass(60);
        assertThat(held.isHeld()).isTrue();

        reload(folder, "none");
        pass(10);
        assertThat(held.isHeld()).isFalse();
    }

    /** The init timeout is long, because a reload initializes the store on another thread while the test advances virtual time. */
    private static void writeStore(Path folder, String prefix) throws IOException {
        Path draft = Files.writeString(folder.resolve("locks.draft"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: reloaded}
                spec: {type: lock.test, version: v1, initTimeout: 24h, metadata: [{name: keyPrefix, value: %s}]}
                """.formatted(prefix));
        Files.move(draft, folder.resolve("locks.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The old version is closed when the new one has taken its place. */
    private void reload(Path folder, String prefix) throws IOException {
        int before = network.closes.get();
        writeStore(folder, prefix);
        Awaitility.await().atMost(Calls.TIMEOUT).until(() -> {
            pass(1);
            return network.closes.get() > before;
        });
    }

    @Test
    void keysHaveDaprsPrefixes() {
        Map.of(
                        "AppId",
                        "lock||shop||r",
                        "name",
                        "lock||lockstore||r",
                        "none",
                        "lock||r",
                        "Team",
                        "lock||team||r",
                        "namespace",
                        "lock||namespace||r")
                .forEach((prefix, key) -> {
                    result(start(Map.of("keyPrefix", prefix))
                            .client(RawLockClient.class)
                            .tryLock("lockstore", "r", "me", 5));
                    assertThat(result(server.unlock(key, "me"))).as(prefix).isEqualTo(UnlockStatus.SUCCESS);
                });
    }

    @Test
    void invalidRequestsDoNotReachTheStore() {
        assertFails(locks.tryLock(""), LockError.RESOURCE_EMPTY);
        assertFails(locks.tryLock("a||b"), LockError.TRY_LOCK);
        assertFails(locks.store("other").tryLock("report"), LockError.STORE_NOT_FOUND);
        for (String name : List.of("ü".repeat(513), "a\0b", "\ud800")) {
            assertFails(locks.tryLock(name), LockError.NAME_INVALID);
        }
        assertThatThrownBy(() -> locks.lease(Duration.ofMillis(999))).hasMessageContaining("from a second to a day");
        assertThat(failureOf(locks.lock("report", Duration.ofSeconds(-1)))).hasMessageContaining("zero or more");
        assertThat(network.calls).hasValue(0);
    }

    /** The way to the server, which a test can disturb. */
    private final class Network implements ComponentFactory, LockStore, ReloadListener {

        final AtomicInteger closes = new AtomicInteger();
        final AtomicInteger calls = new AtomicInteger();
        volatile UnaryOperator<Mono<Object>> next = call -> call;

        @Override
        public String type() {
            return "lock.test";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public LockStore create(ComponentContext context) {
            return this;
        }

        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(closes::incrementAndGet);
        }

        @Override
        public void restartNeeded(List<ResourceChange> changes) {}

        @Override
        public void componentFailed(Throwable failure) {}

        private <T> Mono<T> send(Mono<T> call, Class<T> type) {
            calls.incrementAndGet();
            return next.apply(call.cast(Object.class)).cast(type);
        }

        @Override
        public Mono<Long> tryLock(String key, String owner, Duration expiry) {
            return send(server.tryLock(key, owner, expiry), Long.class);
        }

        @Override
        public Mono<Boolean> renew(String key, String owner, Duration expiry) {
            return send(server.renew(key, owner, expiry), Boolean.class);
        }

        @Override
        public Mono<UnlockStatus> unlock(String key, String owner) {
            return send(server.unlock(key, owner), UnlockStatus.class);
        }
    }
}
