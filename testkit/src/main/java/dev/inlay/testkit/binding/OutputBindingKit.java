package dev.inlay.testkit.binding;

import static dev.inlay.testkit.binding.BindingChecks.bytes;
import static dev.inlay.testkit.binding.BindingChecks.eventually;
import static dev.inlay.testkit.binding.BindingChecks.texts;
import static dev.inlay.testkit.binding.BindingChecks.with;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.component.FailoverCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

/**
 * What every {@link OutputBinding} promises. A binding's test extends this class, and says how a payload is written and how the
 * external system is asked for it. JUnit makes an instance for each test; each needs a destination of its own, as a topic or table.
 *
 * <p>A rule whose hook returns null or nothing is left out, and does not count as skipped.
 */
public abstract class OutputBindingKit implements ComponentRules {

    private final List<OutputBinding> bindings = new ArrayList<>();

    /** A binding to the destination of this test. The kit calls {@code init} and {@code close} on it. */
    protected abstract OutputBinding createBinding() throws Exception;

    /** A request that sends or stores the payload, without replacing an earlier one. Must not block. */
    protected abstract BindingRequest write(byte[] payload);

    /** The payloads that have arrived at the destination of this test, in any order. The kit asks until they are complete. */
    protected abstract List<byte[]> written() throws Exception;

    /** Whether a payload may be any bytes. Otherwise the kit writes single lines of UTF-8 text. */
    protected boolean carriesBytes() {
        return true;
    }

    /** The size of the largest payload that the kit writes. */
    protected int largePayloadBytes() {
        return 512 * 1024;
    }

    /** Requests with a supported operation that must fail with {@link BindingException#invalidRequest}. */
    protected List<BindingRequest> invalidRequests() {
        return List.of();
    }

    /** A binding that logs in with this wrong password or key. Null if the external system has no credentials. */
    protected @Nullable OutputBinding createBindingWithSecret(String wrongSecret) throws Exception {
        return null;
    }

    /** Whether {@code init} logs in. Otherwise wrong credentials fail the first call. */
    protected boolean logsInAtInit() {
        return true;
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
        bindings.add(createBinding());
        await(binding().init());
    }

    @AfterEach
    final void closeBindings() {
        await(Flux.fromIterable(bindings).flatMap(OutputBinding::close).then());
    }

    @Override
    public final Component component() {
        return binding();
    }

    /** The binding of the running test, initialised. */
    protected final OutputBinding binding() {
        return bindings.get(0);
    }

    private Mono<Void> send(byte[] payload) {
        return Mono.defer(() -> binding().invoke(write(payload))).then();
    }

    @Test
    final void empty_binary_and_large_payloads_arrive_unchanged() {
        assertThat(binding().operations())
                .contains(write(bytes("a b")).operation())
                .doesNotHaveDuplicates();
        List<byte[]> payloads = BindingChecks.payloads(carriesBytes(), largePayloadBytes());

        payloads.forEach(payload -> await(send(payload)));

        eventually(() -> BindingChecks.assertSamePayloads(written(), payloads));
    }

    @Test
    final void each_of_many_concurrent_calls_arrives_once() {
        List<String> sent = IntStream.range(0, 24).mapToObj(i -> "call " + i).toList();

        await(Flux.fromIterable(sent)
                .flatMap(text -> Calls.nonBlocking(send(bytes(text))))
                .then());

        eventually(() -> assertThat(texts(written())).containsExactlyInAnyOrderElementsOf(sent));
    }

    @Test
    final void a_call_begins_with_its_subscription_and_may_have_a_trace_context() {
        Objects.requireNonNull(binding().invoke(write(bytes("not subscribed"))));
        BindingRequest plain = write(bytes("with a trace"));
        Map<String, String> metadata = new HashMap<>(plain.metadata());
        metadata.put("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
        metadata.put("tracestate", "a=b");
        metadata.put("baggage", "c=d");

        await(binding().invoke(new BindingRequest(plain.operation(), plain.data(), metadata)));

        eventually(() -> assertThat(texts(written())).containsExactly("with a trace"));
    }

    @Test
    final void a_call_of_a_closed_binding_fails() {
        await(binding().close());

        // The kit's own timeout would be a failure too, but one of a call that hangs.
        assertThat(await(send(bytes("too late")).thenReturn("succeeded").onErrorReturn("failed")))
                .isEqualTo("failed");
    }

    @Test
    final void a_binding_can_be_closed_without_having_been_initialised() throws Exception {
        await(createBinding().close());

        await(send(bytes("the other one works")));
    }

    @TestFactory
    final Stream<DynamicTest> an_invalid_request_is_refused_and_the_binding_goes_on() {
        List<BindingRequest> requests = invalidRequests();
        return BindingChecks.when(!requests.isEmpty(), "invalid requests", () -> {
            for (BindingRequest request : requests) {
                assertThat(failureOf(binding().invoke(request)))
                        .as("%s %s", request.operation(), request.metadata())
                        .isInstanceOfSatisfying(
                                BindingException.class,
                                failure ->
                                        assertThat(failure.isInvalidRequest()).isTrue());
            }
            await(send(bytes("a valid one")));
            eventually(() -> assertThat(texts(written())).containsExactly("a valid one"));
        });
    }

    @TestFactory
    final Stream<DynamicTest> wrong_credentials_fail_without_showing_the_secret() throws Exception {
        return with(createBindingWithSecret(BindingChecks.WRONG_SECRET), "wrong credentials", wrong -> {
            bindings.add(wrong);
            if (logsInAtInit()) {
                Throwable failure = failureOf(wrong.init());
                BindingChecks.assertPermanent(failure);
                BindingChecks.assertKeepsSecret(failure);
            } else {
                await(wrong.init());
                BindingChecks.assertKeepsSecret(failureOf(wrong.invoke(write(bytes("not allowed")))));
            }
        });
    }

    @TestFactory
    final Stream<DynamicTest> a_binding_outlives_a_restart_and_confirms_nothing_that_is_lost() throws Exception {
        return with(restart(), "restart", restart -> {
            await(send(bytes("before it")));
            CompletableFuture<Boolean> isConfirmed;
            restart.stop();
            try {
                // A client may fail at once, or wait for the server.
                isConfirmed = Calls.nonBlocking(send(bytes("during it")))
                        .thenReturn(true)
                        .onErrorReturn(false)
                        .toFuture();
            } finally {
                restart.start();
            }
            if (isConfirmed.get(Calls.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                eventually(() -> assertThat(texts(written())).contains("during it"));
            }
            eventually(Duration.ofMillis(100), () -> await(send(bytes("after it"))));
            eventually(() -> assertThat(texts(written())).contains("after it"));
            eventually(() -> await(binding().ping()));
        });
    }

    @TestFactory
    final Stream<DynamicTest> a_binding_is_unhealthy_on_a_read_only_server_and_follows_the_failover() throws Exception {
        return with(plannedFailover(), "failover", failover -> {
            await(send(bytes("before it")));

            FailoverCheck.run(failover, binding(), send(bytes("after it")));

            eventually(() -> assertThat(texts(written())).contains("before it", "after it"));
        });
    }
}
