package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.inlay.internal.support.DetachedScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/** Whatever code of the application throws, and on whichever thread, its call ends. */
class ApplicationCodeTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @BeforeAll
    static void load() {
        CallerContext.load();
    }

    private static <T> T fail() {
        throw new NoClassDefFoundError("com/example/Missing");
    }

    /** Each gets a result that arrives after the subscription, on a thread of another library. */
    static Stream<Named<Function<Sinks.One<Integer>, Mono<?>>>> failingCode() {
        return Stream.of(
                named("at once", late -> Mono.fromCallable(ApplicationCodeTests::fail)),
                named("as a signal", late -> Mono.error(new NoClassDefFoundError("com/example/Missing"))),
                named(
                        "on a scheduler",
                        late -> Mono.fromCallable(ApplicationCodeTests::fail).subscribeOn(Schedulers.boundedElastic())),
                named(
                        "after two schedulers",
                        late -> Mono.delay(Duration.ofMillis(1))
                                .publishOn(Schedulers.boundedElastic())
                                .flatMap(any -> fail())),
                named(
                        "in a periodic task",
                        late -> Flux.interval(Duration.ofMillis(1))
                                .takeUntil(any -> fail())
                                .then()),
                named("in map on any thread", late -> late.asMono().map(any -> fail())),
                named(
                        "after a future",
                        late -> Mono.fromFuture(late.asMono().toFuture()).flatMap(any -> fail())),
                named(
                        "after a store",
                        late -> Handoff.fromIo(late.asMono(), DetachedScheduler.INSTANCE)
                                .flatMap(any -> fail())),
                named(
                        "after a remote actor",
                        late -> ApplicationCode.deliver(late.asMono()).flatMap(any -> fail())),
                named(
                        "after other guarded code",
                        late -> ApplicationCode.run(late.asMono()).flatMap(any -> fail())));
    }

    @ParameterizedTest
    @MethodSource("failingCode")
    void aFatalErrorIsSignalled(Function<Sinks.One<Integer>, Mono<?>> code) {
        Sinks.One<Integer> late = Sinks.one();
        CompletableFuture<?> call = ApplicationCode.run(code.apply(late)).toFuture();

        late.tryEmitValue(1);

        assertThat(call)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(FatalErrorException.class)
                .withMessage("java.lang.NoClassDefFoundError: com/example/Missing");
    }

    @Test
    void theRestOfTheCodeIsCancelled() {
        AtomicBoolean isCancelled = new AtomicBoolean();
        Mono<Void> code = Mono.when(
                Mono.never().doOnCancel(() -> isCancelled.set(true)),
                Mono.delay(Duration.ofMillis(1)).flatMap(any -> fail()));

        assertThatThrownBy(() -> ApplicationCode.run(code).block(LIMIT)).isInstanceOf(FatalErrorException.class);
        assertThat(isCancelled).isTrue();
    }

    @Test
    void otherErrorsAreNeitherWrappedNorSkipped() {
        RuntimeException failure = new IllegalStateException("odd");
        Mono<?> code = Flux.just(1, 2)
                .map(number -> {
                    throw failure;
                })
                .collectList();

        assertThatThrownBy(() -> ApplicationCode.run(code).block(LIMIT)).isSameAs(failure);
    }

    @Test
    void blockingCodeThrowsNothingFatal() {
        assertThatThrownBy(() -> ApplicationCode.call(Context.empty(), ApplicationCodeTests::fail))
                .isInstanceOf(FatalErrorException.class)
                .hasCauseInstanceOf(NoClassDefFoundError.class);
    }

    @Test
    void neitherTheThreadNorTheSubscriberKeepsTheContextOfTheCode() {
        List<String> seen = new ArrayList<>();
        Mono<String> code = Mono.fromSupplier(() -> {
            MDC.put("left", "behind");
            return MDC.get("user");
        });

        ApplicationCode.run(code)
                .contextWrite(contextOf("ann"))
                .subscribe(user -> seen.add(user + " " + MDC.get("user") + " " + MDC.get("left")));

        assertThat(seen).containsExactly("ann null null");
    }

    @Test
    void anEventLoopRunsNothingOfOthersWhileItHasTheContextOfACaller() {
        CompletableFuture<String> other = new CompletableFuture<>();
        Runnable ofOther = () -> other.complete(String.valueOf(MDC.get("user")));

        ApplicationCode.run(Mono.fromRunnable(() -> Handoff.run(ofOther, DetachedScheduler.INSTANCE)))
                .subscribeOn(DetachedScheduler.INSTANCE)
                .contextWrite(contextOf("ann"))
                .block(LIMIT);

        assertThat(other).succeedsWithin(LIMIT).isEqualTo("null");
    }

    private static Context contextOf(String user) {
        try (MDC.MDCCloseable ignored = MDC.putCloseable("user", user)) {
            return CallerContext.capture(Context.empty());
        }
    }
}
