package dev.inlay.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

class LazyStartTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final AtomicInteger attempts = new AtomicInteger();
    private final Sinks.Empty<Void> work = Sinks.empty();
    private final LazyStart part = lazy(work.asMono().doFirst(attempts::incrementAndGet));

    private static LazyStart lazy(Mono<Void> work) {
        return new LazyStart(work, TimeSource.system());
    }

    @Test
    void aBurstOfCallersSharesOneAttemptThatTheFirstCannotCancel() {
        part.start().subscribe().dispose();
        List<CompletableFuture<Void>> callers = Stream.generate(
                        () -> part.start().subscribeOn(Schedulers.parallel()).toFuture())
                .limit(200)
                .toList();
        assertThat(callers).noneMatch(CompletableFuture::isDone);

        work.tryEmitEmpty();

        assertThat(callers).allSatisfy(caller -> assertThat(caller).succeedsWithin(LIMIT));
        part.start().block(LIMIT);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void theWorkMayBlockAndInheritsNothingFromItsCaller() {
        InheritableThreadLocal<String> user = new InheritableThreadLocal<>();
        CompletableFuture<String> seen = new CompletableFuture<>();
        LazyStart observed =
                lazy(Mono.fromRunnable(() -> seen.complete(user.get() + " " + Schedulers.isInNonBlockingThread())));

        Schedulers.parallel().schedule(() -> {
            user.set("alice");
            observed.start().subscribe();
            user.remove();
        });

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("null false");
    }

    @Test
    void theNextCallerRepeatsAFailedAttempt() {
        LazyStart failing = lazy(Mono.fromRunnable(() -> {
            switch (attempts.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("the database is down");
                case 2 -> throw new NoClassDefFoundError("io/grpc/Channel");
                default -> {}
            }
        }));

        assertThatThrownBy(() -> failing.start().block(LIMIT)).hasMessage("the database is down");
        assertThatThrownBy(() -> failing.start().block(LIMIT)).hasMessageContaining("io/grpc/Channel");
        failing.start().block(LIMIT);
        assertThat(attempts).hasValue(3);
    }

    @Test
    void aShutdownWaitsForTheAttemptInProgress() {
        part.start().subscribe();

        CompletableFuture<Void> closed = part.close().toFuture();

        assertThat(closed).isNotDone();
        work.tryEmitEmpty();
        assertThat(closed).succeedsWithin(LIMIT);
    }

    @Test
    void nothingStartsAfterAShutdown() {
        part.close().block(LIMIT);

        assertThatThrownBy(() -> part.start().block(LIMIT)).hasMessageContaining("shutting down");
        assertThat(attempts).hasValue(0);
    }
}
