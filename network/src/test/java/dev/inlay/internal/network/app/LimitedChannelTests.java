package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** An application gets a limited number of calls at a time; further calls wait in order. */
class LimitedChannelTests {

    private final List<String> started = new ArrayList<>();
    private final List<Sinks.One<InvokeResponse>> responses = new ArrayList<>();
    private final AppChannel application = request -> {
        started.add(request.method());
        Sinks.One<InvokeResponse> response = Sinks.one();
        responses.add(response);
        return response.asMono().doOnCancel(() -> started.add(request.method() + " cancelled"));
    };
    private final LimitedChannel limit = limited(application, 2);

    private static LimitedChannel limited(AppChannel application, int concurrency) {
        return new LimitedChannel(
                application, new Limiter("the application", concurrency, QueueLimit.STANDARD, Schedulers.immediate()));
    }

    private static InvokeResponse response(MessageBody body) {
        return new InvokeResponse(200, MessageHeaders.empty(), body);
    }

    private Disposable call(String method) {
        return limit.invoke(new InvokeRequest("app", "GET", method)).subscribe(response -> {}, error -> {});
    }

    private void complete(int call) {
        responses.get(call).tryEmitValue(response(MessageBody.empty())).orThrow();
    }

    @Test
    void callsBeyondTheLimitWaitInOrder() {
        List.of("a", "b", "c", "d").forEach(this::call);
        assertThat(started).containsExactly("a", "b");
        complete(1);
        assertThat(started).containsExactly("a", "b", "c");
        complete(0);
        assertThat(started).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aCallIsRejectedIfTheWaitingBodiesExceedTheLimit() {
        LimitedChannel one = new LimitedChannel(
                application, new Limiter("the application", 1, new QueueLimit(100, 10), Schedulers.immediate()));
        List<Throwable> errors = new ArrayList<>();
        for (String method : List.of("a", "b", "c")) {
            one.invoke(new InvokeRequest("app", "POST", method).withBody(MessageBody.of(new byte[6])))
                    .subscribe(response -> {}, errors::add);
        }
        complete(0);
        complete(1);
        assertThat(started).containsExactly("a", "b");
        assertThat(errors).singleElement().asString().contains("the application is overloaded");
    }

    @Test
    void aFailedCallReleasesItsPermit() {
        List.of("a", "b", "c").forEach(this::call);
        responses.get(0).tryEmitError(new IllegalStateException("broken")).orThrow();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void aCallWithoutAResponseReleasesItsPermit() {
        List.of("a", "b", "c").forEach(this::call);
        responses.get(0).tryEmitEmpty().orThrow();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void aCancelledCallIsCancelledAtTheApplicationAndReleasesItsPermitOnce() {
        Disposable first = call("a");
        List.of("b", "c", "d").forEach(this::call);
        first.dispose();
        first.dispose();
        assertThat(started).containsExactly("a", "b", "a cancelled", "c");
    }

    @Test
    void aCancelledCallIsRemovedFromTheQueue() {
        List.of("a", "b").forEach(this::call);
        Disposable waiting = call("c");
        call("d");
        waiting.dispose();
        complete(0);
        assertThat(started).containsExactly("a", "b", "d");
    }

    @Test
    void aCallThatIsCancelledOnSubscriptionTakesNoPermit() {
        limit.invoke(new InvokeRequest("app", "GET", "a")).subscribe(new BaseSubscriber<>() {
            @Override
            protected void hookOnSubscribe(Subscription subscription) {
                subscription.cancel();
            }
        });
        List.of("b", "c", "d").forEach(this::call);
        assertThat(started).containsExactly("b", "c");
        complete(0);
        assertThat(started).containsExactly("b", "c", "d");
    }

    @Test
    void aResponseHoldsItsPermitUntilItsBodyHasEnded() {
        Sinks.Many<ByteBuffer> body = Sinks.many().unicast().onBackpressureBuffer();
        List<InvokeResponse> got = new ArrayList<>();
        limit.invoke(new InvokeRequest("app", "GET", "a")).subscribe(got::add);
        List.of("b", "c").forEach(this::call);
        responses
                .get(0)
                .tryEmitValue(response(MessageBody.stream(body.asFlux(), 7)))
                .orThrow();

        assertThat(got)
                .singleElement()
                .satisfies(response -> assertThat(response.body().length()).isEqualTo(7));
        Disposable reading = got.get(0).body().stream().subscribe();
        body.tryEmitNext(ByteBuffer.wrap(new byte[] {1})).orThrow();
        assertThat(started).as("while the body is read").containsExactly("a", "b");

        body.tryEmitComplete().orThrow();
        assertThat(started).containsExactly("a", "b", "c");
        reading.dispose();
        call("d");
        assertThat(started).as("the permit is released once").containsExactly("a", "b", "c");
    }

    @Test
    void aReleasedBodyReleasesThePermit() {
        List<InvokeResponse> got = new ArrayList<>();
        limit.invoke(new InvokeRequest("app", "GET", "a")).subscribe(got::add);
        List.of("b", "c").forEach(this::call);
        responses
                .get(0)
                .tryEmitValue(response(MessageBody.stream(Flux.never())))
                .orThrow();
        got.get(0).body().release();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void aResponseThatArrivesAfterTheCancellationIsReleased() {
        AtomicInteger released = new AtomicInteger();
        InvokeResponse late =
                response(MessageBody.stream(Flux.<ByteBuffer>never().doOnCancel(released::incrementAndGet)));
        LimitedChannel one = limited(request -> new RespondingWhenCancelled(late), 1);
        one.invoke(new InvokeRequest("app", "GET", "a")).subscribe().dispose();
        assertThat(released).hasValue(1);
        one.invoke(new InvokeRequest("app", "GET", "b")).subscribe().dispose();
        assertThat(released).as("the permit was released").hasValue(2);
    }

    @Test
    void theBodyIsReleasedIfTheCallerCancelsWithoutReadingTheResponse() throws InterruptedException {
        List<Subscription> calls = new ArrayList<>();
        limit.invoke(new InvokeRequest("app", "GET", "a")).subscribe(new BaseSubscriber<>() {
            @Override
            protected void hookOnSubscribe(Subscription subscription) {
                calls.add(subscription);
                subscription.request(1);
            }

            @Override
            protected void hookOnNext(InvokeResponse response) {
                // ignored, as operators do if they are cancelled at the same moment
            }
        });
        List.of("b", "c").forEach(this::call);
        responses
                .get(0)
                .tryEmitValue(response(MessageBody.stream(Flux.never())))
                .orThrow();
        assertThat(started).containsExactly("a", "b");
        calls.get(0).cancel();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void anOperatorThatTakesOnlyTheFirstValueKeepsTheResponse() {
        List<InvokeResponse> got = new ArrayList<>();
        Flux.from(limit.invoke(new InvokeRequest("app", "GET", "a"))).next().subscribe(got::add);
        responses.get(0).tryEmitValue(response(slowBody())).orThrow();
        assertThat(got.get(0).body().toBytes(10).block(Duration.ofSeconds(10))).hasSize(3);
    }

    @Test
    void aResponseIsEmittedOnlyWhenItIsRequested() {
        List<InvokeResponse> got = new ArrayList<>();
        BaseSubscriber<InvokeResponse> subscriber = new BaseSubscriber<>() {
            @Override
            protected void hookOnSubscribe(Subscription subscription) {}

            @Override
            protected void hookOnNext(InvokeResponse response) {
                got.add(response);
            }
        };
        limit.invoke(new InvokeRequest("app", "GET", "a")).subscribe(subscriber);
        complete(0);
        assertThat(got).isEmpty();
        subscriber.request(1);
        assertThat(got).hasSize(1);
    }

    /** Emits its response when it is cancelled, which reproduces the race between both. */
    private static final class RespondingWhenCancelled extends Mono<InvokeResponse> {
        private final InvokeResponse response;

        RespondingWhenCancelled(InvokeResponse response) {
            this.response = response;
        }

        @Override
        public void subscribe(CoreSubscriber<? super InvokeResponse> caller) {
            caller.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {}

                @Override
                public void cancel() {
                    caller.onNext(response);
                }
            });
        }
    }

    @Test
    void manyQueuedCallsDoNotOverflowTheStack() {
        Sinks.One<InvokeResponse> first = Sinks.one();
        AtomicInteger calls = new AtomicInteger();
        LimitedChannel one = limited(
                request -> calls.getAndIncrement() == 0 ? first.asMono() : Mono.just(response(MessageBody.empty())), 1);
        AtomicInteger responded = new AtomicInteger();
        for (int i = 0; i < 50_000; i++) {
            one.invoke(new InvokeRequest("app", "GET", "a")).subscribe(response -> responded.incrementAndGet());
        }
        first.tryEmitValue(response(MessageBody.empty())).orThrow();
        assertThat(responded).hasValue(50_000);
    }

    @Test
    void theLimitIsNeverExceededUnderLoad() throws InterruptedException {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger maximum = new AtomicInteger();
        LimitedChannel three = limited(
                request -> Mono.fromCallable(() -> {
                            maximum.accumulateAndGet(running.incrementAndGet(), Math::max);
                            return response(
                                    MessageBody.stream(slowBody().stream().doOnComplete(running::decrementAndGet)));
                        })
                        .subscribeOn(Schedulers.parallel()),
                3);
        CountDownLatch done = new CountDownLatch(2_000);
        for (int i = 0; i < 2_000; i++) {
            exchange(three).doFinally(end -> done.countDown()).subscribe();
        }
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(maximum).hasValue(3);
    }

    @Test
    void noPermitIsLostWhenCallsAreCancelledAtRandomTimes() throws InterruptedException {
        long seed = Long.getLong("inlay.seed", 1);
        Random random = new Random(seed);
        LimitedChannel three =
                limited(request -> Mono.fromCallable(() -> response(slowBody())).subscribeOn(Schedulers.parallel()), 3);
        CountDownLatch done = new CountDownLatch(2_000);
        for (int i = 0; i < 2_000; i++) {
            Duration timeout = Duration.ofNanos(random.nextInt(2_000_000));
            exchange(three)
                    .timeout(timeout, Schedulers.parallel())
                    .onErrorComplete()
                    .doFinally(end -> done.countDown())
                    .subscribe();
        }
        assertThat(done.await(30, TimeUnit.SECONDS))
                .as("all ended, seed %s", seed)
                .isTrue();
        CountDownLatch together = new CountDownLatch(3);
        for (int i = 0; i < 3; i++) {
            three.invoke(new InvokeRequest("app", "GET", "a")).subscribe(response -> together.countDown());
        }
        assertThat(together.await(10, TimeUnit.SECONDS))
                .as("three calls run at the same time, seed %s", seed)
                .isTrue();
    }

    private static Mono<Void> exchange(LimitedChannel limit) {
        return limit.invoke(new InvokeRequest("app", "GET", "a"))
                .flatMap(response -> response.body().stream().then());
    }

    private static MessageBody slowBody() {
        return MessageBody.stream(
                Flux.range(0, 3).publishOn(Schedulers.parallel()).map(n -> ByteBuffer.allocate(1)));
    }
}
