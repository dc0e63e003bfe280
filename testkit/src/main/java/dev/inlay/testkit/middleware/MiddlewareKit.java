package dev.inlay.testkit.middleware;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.component.Component;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What every {@link HttpMiddleware} promises, whatever it does with requests. A middleware's test extends this class,
 * makes the middleware and, if it rejects requests, one of those; about 30 lines.
 *
 * <p>Every test runs on a fresh middleware, with an application behind it. Bodies of requests and responses are streams that
 * can be read once, as those of large messages; their text is {@value #TEXT}.
 */
public abstract class MiddlewareKit implements ComponentRules {

    /** A cancellation waits for nothing, so a missing one is found without the patience that responses need. */
    private static final Duration CANCEL_LIMIT = Duration.ofSeconds(5);

    private static final String TEXT = "HELLO 123";
    private static final int REQUESTS_AT_THE_SAME_TIME = 20;

    private @Nullable HttpMiddleware middleware;

    /** A middleware to test. The kit calls {@code init} and {@code close} on it. */
    protected abstract HttpMiddleware createMiddleware() throws Exception;

    /**
     * A request that reaches the application. Called often; the kit replaces its body. By default {@code POST /orders/7?x=1}
     * without headers.
     */
    protected InvokeRequest acceptedRequest() {
        return new InvokeRequest("", "POST", "orders/7", "x=1", MessageHeaders.empty(), MessageBody.empty());
    }

    /** A request that the middleware answers itself; null if it lets all pass. The kit replaces its body. */
    protected @Nullable InvokeRequest rejectedRequest() {
        return null;
    }

    /** Whether the text {@value #TEXT} reaches the other side as it was sent. */
    protected boolean keepsBodies() {
        return true;
    }

    @BeforeEach
    final void openMiddleware() throws Exception {
        HttpMiddleware created = createMiddleware();
        middleware = created;
        await(created.init());
    }

    @AfterEach
    final void closeMiddleware() {
        if (middleware != null) {
            await(middleware.close());
        }
    }

    @Override
    public final Component component() {
        return middleware();
    }

    private HttpMiddleware middleware() {
        return Objects.requireNonNull(middleware, "createMiddleware() failed");
    }

    @Test
    void an_accepted_request_reaches_the_application_once_and_its_response_the_caller() {
        OneTimeBody question = new OneTimeBody();
        OneTimeBody answer = new OneTimeBody();
        AtomicInteger calls = new AtomicInteger();

        InvokeResponse response = send(
                acceptedRequest().withBody(question.body()),
                request -> Mono.defer(() -> {
                    calls.incrementAndGet();
                    return text(request.body()).map(received -> {
                        assertText(received);
                        return new InvokeResponse(201, MessageHeaders.of("x-from", "application"), answer.body());
                    });
                }));

        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().first("x-from")).isEqualTo("application");
        assertText(result(text(response.body())));
        assertThat(calls).as("calls of the application").hasValue(1);
        assertThat(question.reads).as("reads of the request's body").hasValue(1);
        assertThat(answer.reads).as("reads of the response's body").hasValue(1);
    }

    @Test
    void requests_at_the_same_time_get_their_own_responses() {
        InvokeRequest accepted = acceptedRequest();
        List<Boolean> matches = result(Flux.range(0, REQUESTS_AT_THE_SAME_TIME)
                .map(String::valueOf)
                .flatMap(number -> filter(
                                accepted.withHeader("x-number", number),
                                request -> Mono.just(new InvokeResponse(
                                        200,
                                        MessageHeaders.of(
                                                "x-number",
                                                String.valueOf(request.headers().first("x-number"))),
                                        MessageBody.empty())))
                        .map(response -> number.equals(response.headers().first("x-number"))))
                .collectList());
        assertThat(matches).hasSize(REQUESTS_AT_THE_SAME_TIME).containsOnly(true);
    }

    /** Either as the same failure or as a response with a status of 500 and more. */
    @Test
    void a_failure_of_the_application_reaches_the_caller() {
        IllegalStateException failure = new IllegalStateException("the application cannot be reached");
        AtomicInteger status = new AtomicInteger();
        Throwable thrown = catchThrowable(() -> status.set(
                send(acceptedRequest(), request -> Mono.error(failure)).status()));
        if (thrown == null) {
            assertThat(status.get()).isGreaterThanOrEqualTo(500);
        } else {
            assertThat(thrown).hasMessageContaining(failure.getMessage());
        }
    }

    @Test
    void a_caller_that_goes_away_cancels_the_call_of_the_application() {
        AtomicBoolean called = new AtomicBoolean();
        AtomicBoolean cancelled = new AtomicBoolean();
        Disposable call = filter(
                        acceptedRequest(),
                        request -> Mono.<InvokeResponse>never()
                                .doOnSubscribe(subscription -> called.set(true))
                                .doOnCancel(() -> cancelled.set(true)))
                .subscribe();
        Awaitility.await("the call of the application").atMost(Calls.TIMEOUT).untilTrue(called);
        call.dispose();
        Awaitility.await("the end of that call").atMost(CANCEL_LIMIT).untilTrue(cancelled);
    }

    /** A body that nobody reads occupies its connection: {@link MessageBody#release()} frees it. */
    @Test
    void a_rejected_request_is_answered_without_the_application_and_its_body_is_released() {
        InvokeRequest rejected = rejectedRequest();
        assumeTrue(rejected != null, "skipped: the middleware's test has no request that is rejected");
        OneTimeBody question = new OneTimeBody();

        InvokeResponse response = send(
                Objects.requireNonNull(rejected).withBody(question.body()),
                request -> Mono.error(new AssertionError("the rejected request has reached the application")));

        assertThat(response.status()).isBetween(300, 599);
        assertThat(question.reads).as("subscriptions to the request's body").hasValue(1);
    }

    private InvokeResponse send(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> application) {
        return result(filter(request, application));
    }

    private Mono<InvokeResponse> filter(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> application) {
        return Mono.defer(() -> middleware().filter(request, application));
    }

    private void assertText(String received) {
        if (keepsBodies()) {
            assertThat(received).isEqualTo(TEXT);
        }
    }

    private static Mono<String> text(MessageBody body) {
        return body.toBytes(1 << 20).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** A body that comes in two pieces, and counts how often it is subscribed to. */
    private static final class OneTimeBody {

        private final AtomicInteger reads = new AtomicInteger();

        MessageBody body() {
            return MessageBody.stream(Flux.defer(() -> {
                reads.incrementAndGet();
                return Flux.just(TEXT.substring(0, 4), TEXT.substring(4))
                        .map(part -> ByteBuffer.wrap(part.getBytes(StandardCharsets.UTF_8)));
            }));
        }
    }
}
