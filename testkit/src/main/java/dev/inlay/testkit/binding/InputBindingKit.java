package dev.inlay.testkit.binding;

import static dev.inlay.testkit.binding.BindingChecks.bytes;
import static dev.inlay.testkit.binding.BindingChecks.eventually;
import static dev.inlay.testkit.binding.BindingChecks.when;
import static dev.inlay.testkit.binding.BindingChecks.with;
import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * What every {@link InputBinding} promises that delivers what others send. A binding's test extends this class, and says how an event
 * is sent. JUnit makes an instance for each test; each needs a source of its own, as a queue. A test may close its binding and
 * create another one, which must go on where the first has stopped: with the same consumer group or client id.
 *
 * <p>A rule that does not apply is left out, and does not count as skipped.
 */
public abstract class InputBindingKit implements ComponentRules {

    /** Sent until one arrives, because a binding does not say when it has begun to read. Tests do not see it. */
    private static final byte[] PROBE = bytes("probe of the kit");

    private final List<InputBinding> bindings = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();

    /** A binding to the source of this test. The kit calls {@code init} and {@code close} on it. */
    protected abstract InputBinding createBinding() throws Exception;

    /** Sends an event to the source of this test, and blocks until the external system has it. */
    protected abstract void send(byte[] payload) throws Exception;

    /** Whether events wait while nobody reads, once the source has been read. */
    protected boolean keepsEvents() {
        return binding().redelivers();
    }

    /** Whether a payload may be any bytes. Otherwise the kit sends single lines of UTF-8 text. */
    protected boolean carriesBytes() {
        return true;
    }

    /** The size of the largest payload that the kit sends. */
    protected int largePayloadBytes() {
        return 512 * 1024;
    }

    /** A binding that logs in with this wrong password or key. Null if the external system has no credentials. */
    protected @Nullable InputBinding createBindingWithSecret(String wrongSecret) throws Exception {
        return null;
    }

    /** A restart of the external system. Null if it has no server. */
    protected @Nullable Restart restart() throws Exception {
        return null;
    }

    /** A failover of the external system. Null if it has no replicas. */
    protected @Nullable Failover plannedFailover() throws Exception {
        return null;
    }

    @BeforeEach
    final void openBinding() throws Exception {
        bindings.add(0, createBinding());
        await(binding().init());
    }

    @AfterEach
    final void closeBindings() {
        readers.forEach(Reader::cancel);
        await(Flux.fromIterable(bindings).flatMap(InputBinding::close).then());
    }

    private void reopen() throws Exception {
        await(binding().close());
        openBinding();
    }

    @Override
    public final Component component() {
        return binding();
    }

    /** The binding of the running test, initialised. */
    protected final InputBinding binding() {
        return bindings.get(0);
    }

    @Test
    final void empty_binary_and_large_payloads_arrive_unchanged() throws Exception {
        Reader reader = read(Mono::empty).awaitProbe();
        List<byte[]> payloads = BindingChecks.payloads(carriesBytes(), largePayloadBytes());

        for (byte[] payload : payloads) {
            send(payload);
        }

        eventually(() -> BindingChecks.assertSamePayloads(reader.received, payloads));
    }

    @Test
    final void each_of_many_events_arrives_once_while_handlers_complete_on_other_threads() throws Exception {
        Reader reader = read(() -> Mono.just(bytes("a response")).publishOn(Schedulers.parallel()))
                .awaitProbe();
        List<String> sent = IntStream.range(0, 24).mapToObj(i -> "event " + i).toList();

        for (String text : sent) {
            send(bytes(text));
        }

        eventually(() -> assertThat(reader.texts()).containsExactlyInAnyOrderElementsOf(sent));
    }

    @Test
    final void a_failed_handler_does_not_end_the_reading_and_gets_its_event_again_if_the_binding_redelivers()
            throws Exception {
        AtomicBoolean hasFailed = new AtomicBoolean();
        Reader reader = read(() ->
                        hasFailed.getAndSet(true) ? Mono.empty() : Mono.error(new IllegalStateException("on purpose")))
                .awaitProbe();

        send(bytes("fails once"));
        eventually(() -> assertThat(hasFailed).isTrue());
        send(bytes("the next"));

        List<String> expected = binding().redelivers()
                ? List.of("fails once", "fails once", "the next")
                : List.of("fails once", "the next");
        eventually(() -> assertThat(reader.texts()).containsExactlyInAnyOrderElementsOf(expected));
        assertThat(reader.end).isNotDone();
    }

    /** Only the application knows what it can read, so a binding passes on all payloads, and forgets those that were handled. */
    @Test
    final void a_message_that_is_no_json_object_holds_up_no_later_event_and_does_not_come_back() throws Exception {
        Reader reader = read(Mono::empty).awaitProbe();
        List<String> sent = List.of("", "21.5", "ON", "[1]", "{\"data\":", "{\"later\":true}");

        for (String text : sent) {
            send(bytes(text));
        }

        eventually(() -> assertThat(reader.texts()).containsExactlyInAnyOrderElementsOf(sent));
        reader.stop().awaitEnd();
        reopen();
        Reader next = read(Mono::empty).awaitProbe();
        send(bytes("the next"));
        eventually(() -> assertThat(next.texts()).containsExactly("the next"));
    }

    /** More events follow than an MQTT server sends ahead of one that is not acknowledged. */
    @Test
    final void an_event_that_is_always_rejected_goes_to_the_dead_letter_binding_and_holds_up_no_other()
            throws Exception {
        List<String> later = IntStream.range(0, 24).mapToObj(i -> "event " + i).toList();
        try (ReceivingApplication application = new ReceivingApplication(binding())) {
            application.start();
            eventually(Duration.ofMillis(100), () -> {
                send(PROBE);
                assertThat(application.accepted).isNotEmpty();
            });

            send(bytes(ReceivingApplication.REJECTED));
            for (String text : later) {
                send(bytes(text));
            }

            eventually(() -> assertThat(application.accepted).containsAll(later));
            eventually(() -> assertThat(application.deadLetters).contains(ReceivingApplication.REJECTED));
        }
    }

    @Test
    final void a_stop_waits_for_the_handler_and_acknowledges_its_event() throws Exception {
        Sinks.Empty<byte[]> response = Sinks.empty();
        AtomicBoolean isCancelled = new AtomicBoolean();
        Reader reader = read(() -> response.asMono().doOnCancel(() -> isCancelled.set(true)))
                .awaitProbe();
        send(bytes("in progress"));
        eventually(() -> assertThat(response.currentSubscriberCount()).isOne());

        reader.stop();
        // A round trip gives a binding that does not wait the time to end.
        await(binding().ping());
        assertThat(reader.end).as("the reading while a handler runs").isNotDone();
        assertThat(isCancelled).as("whether the handler was cancelled").isFalse();
        response.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        reader.awaitEnd();

        reopen();
        Reader next = read(Mono::empty).awaitProbe();
        send(bytes("the next"));
        eventually(() -> assertThat(next.texts()).containsExactly("the next"));
    }

    @Test
    final void a_binding_can_be_read_again_after_a_stop_and_its_reading_ends_when_it_is_closed() throws Exception {
        read(Mono::empty).awaitProbe().stop().awaitEnd();
        Reader again = read(Mono::empty).awaitProbe();

        await(binding().close());

        eventually(() -> assertThat(again.end).isDone());
    }

    @TestFactory
    final Stream<DynamicTest> nothing_is_consumed_before_read() {
        return when(keepsEvents(), "waiting events", () -> {
            read(Mono::empty).awaitProbe().stop().awaitEnd();
            reopen();

            send(bytes("has waited"));
            await(binding().ping());
            reopen();

            Reader reader = read(Mono::empty);
            eventually(() -> assertThat(reader.texts()).containsExactly("has waited"));
        });
    }

    @TestFactory
    final Stream<DynamicTest> a_cancelled_reading_does_not_acknowledge_the_event_in_progress() {
        return when(keepsEvents() && binding().redelivers(), "cancellation", () -> {
            Reader reader = read(Mono::never).awaitProbe();
            send(bytes("in progress"));
            eventually(() -> assertThat(reader.texts()).contains("in progress"));

            reader.cancel();
            reopen();

            Reader next = read(Mono::empty);
            eventually(() -> assertThat(next.texts()).contains("in progress"));
        });
    }

    @TestFactory
    final Stream<DynamicTest> wrong_credentials_are_a_permanent_failure_that_does_not_show_the_secret()
            throws Exception {
        return with(createBindingWithSecret(BindingChecks.WRONG_SECRET), "wrong credentials", wrong -> {
            bindings.add(wrong);
            Throwable failure = Calls.failureOf(wrong.init());
            BindingChecks.assertPermanent(failure);
            BindingChecks.assertKeepsSecret(failure);
        });
    }

    @TestFactory
    final Stream<DynamicTest> events_arrive_after_a_restart() throws Exception {
        return with(restart(), "restart", restart -> {
            Reader reader = readAsTheRuntime().awaitProbe();

            restart.stop();
            restart.start();

            awaitRecovery(reader);
        });
    }

    @TestFactory
    final Stream<DynamicTest> events_arrive_after_a_failover() throws Exception {
        return with(plannedFailover(), "failover", failover -> {
            Reader reader = readAsTheRuntime().awaitProbe();

            failover.demote();
            failover.promote();

            awaitRecovery(reader);
        });
    }

    private void awaitRecovery(Reader reader) {
        eventually(Duration.ofMillis(100), () -> {
            send(bytes("after it"));
            assertThat(reader.texts()).contains("after it");
        });
        eventually(() -> await(binding().ping()));
    }

    private Reader read(Supplier<Mono<byte[]>> response) {
        return new Reader(response, UnaryOperator.identity());
    }

    /** Reads again whenever the reading ends. */
    private Reader readAsTheRuntime() {
        return new Reader(
                Mono::empty,
                reading -> reading.onErrorComplete()
                        .repeatWhen(ends -> ends.delayElements(Duration.ofMillis(50), Schedulers.parallel()))
                        .then());
    }

    /** One call of {@code read}, and what its handler has got. */
    private final class Reader {

        final List<byte[]> received = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> end;
        private final CountDownLatch probed = new CountDownLatch(1);
        private final Sinks.Empty<Void> stop = Sinks.empty();

        Reader(Supplier<Mono<byte[]>> response, UnaryOperator<Mono<Void>> repetition) {
            InputBinding binding = binding();
            InputBinding.Handler handler = event -> Mono.defer(() -> {
                if (Arrays.equals(event.data(), PROBE)) {
                    probed.countDown();
                    return Mono.empty();
                }
                received.add(event.data());
                return response.get();
            });
            end = Calls.nonBlocking(repetition.apply(Mono.defer(() -> binding.read(stop.asMono(), handler))))
                    .toFuture();
            readers.add(this);
        }

        Reader awaitProbe() {
            eventually(() -> {
                send(PROBE);
                assertThat(probed.await(200, TimeUnit.MILLISECONDS))
                        .as("whether an event has arrived; the reading is %s", end)
                        .isTrue();
            });
            return this;
        }

        List<String> texts() {
            return BindingChecks.texts(received);
        }

        Reader stop() {
            stop.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
            return this;
        }

        void awaitEnd() {
            assertThat(end).as("the reading after its stop").succeedsWithin(Calls.TIMEOUT);
        }

        void cancel() {
            end.cancel(false);
        }
    }
}
