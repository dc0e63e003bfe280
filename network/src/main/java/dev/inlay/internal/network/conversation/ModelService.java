package dev.inlay.internal.network.conversation;

import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.conversation.PromptSizes;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.MessageTooLargeException;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.util.retry.Retry;

/**
 * The transport of an SDK, with limits and retries. The SDKs' own one needs a thread for each request, reads a response of any size,
 * and goes on after a cancellation; OpenAI's also cuts Retry-After to 8 seconds, and retries an exhausted quota.
 *
 * <p>Only a {@link RejectedPromptException} quotes a response. Other failures are logged, so they have no cause either. Thread-safe.
 */
public final class ModelService {

    private static final int MAX_REQUESTS = 128;
    private static final QueueLimit WAITING = new QueueLimit(1_000, 64 << 20);
    private static final int MAX_RESPONSE_SIZE = 8 << 20;
    private static final int ATTEMPTS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), MAX_PAUSE, 2);

    /** How the services reject a model that they do not have. */
    private static final Pattern UNKNOWN_MODEL =
            Pattern.compile("(?i)status 4(04|10)|model[ _]not[ _]|invalid[ _]model|supported API model");

    private final String name;
    private final URI endpoint;
    private final String key;
    private final TimeSource time;
    private final Limiter requests;
    private final Sinks.Empty<Void> closed = Sinks.empty();
    private final ConnectionProvider connections = ConnectionProvider.builder("inlay-conversation")
            .maxConnections(MAX_REQUESTS)
            .maxIdleTime(Duration.ofSeconds(30))
            .build();
    private volatile @Nullable HttpClient client;

    /** A failure after which the request is sent again. */
    private static final class TransientFailure extends IOException {

        private static final long serialVersionUID = 1;

        /** Null if the service has not said how long to wait. */
        private final @Nullable Duration retryAfter;

        TransientFailure(String message, @Nullable Duration retryAfter) {
            super(message);
            this.retryAfter = retryAfter;
        }
    }

    /** @param key is removed from messages */
    public ModelService(URI endpoint, String key, TimeSource time) {
        this.endpoint = endpoint;
        this.name = "the language model at " + address();
        this.key = key;
        this.time = time;
        this.requests = new Limiter(name, MAX_REQUESTS, WAITING);
    }

    /** The host and the port. */
    public String address() {
        String authority = endpoint.getRawAuthority();
        return authority.matches(".*:\\d+") ? authority : authority + (isSecure() ? ":443" : ":80");
    }

    private boolean isSecure() {
        return "https".equals(endpoint.getScheme());
    }

    /**
     * Sends nothing, because a request costs money.
     *
     * @param setUp prepares the SDK, and may block
     */
    public Mono<Void> open(Runnable setUp) {
        return Mono.defer(() -> {
                    setUp.run();
                    HttpClient plain = HttpClient.create(connections).proxyWithSystemProperties();
                    HttpClient made = isSecure() ? plain.secure() : plain;
                    client = made;
                    return made.warmup();
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** @param call calls the SDK with this transport and reads the result. It may block, as SDKs do when they load classes */
    public Mono<ConversationResponse> call(
            ConversationRequest request, Function<Exchange, CompletableFuture<ConversationResponse>> call) {
        Mono<ConversationResponse> response = Mono.using(
                Sinks::<Void>empty,
                ended -> ComponentCode.future(call.getClass(), () -> call.apply(exchange(ended.asMono()))),
                Sinks.Empty::tryEmitEmpty);
        return requests.run(PromptSizes.sizeOf(request), response)
                .takeUntilOther(closed.asMono())
                .switchIfEmpty(Mono.error(() -> new IOException("the connection to " + name + " is closed")));
    }

    private Exchange exchange(Mono<Void> ended) {
        return (url, headers, body) -> post(url, headers, body)
                .takeUntilOther(ended)
                .switchIfEmpty(Mono.error(() -> new IOException("the request was cancelled")))
                .publishOn(Schedulers.boundedElastic())
                .toFuture();
    }

    private Mono<byte[]> post(String url, Map<String, List<String>> headers, byte[] body) {
        return Objects.requireNonNull(client, "the component has been initialised")
                .headers(all -> headers.forEach(all::set))
                .headers(all -> all.set("Content-Type", "application/json"))
                .post()
                .uri(url)
                .send((request, outbound) -> outbound.sendByteArray(Mono.just(body)))
                .response((response, content) -> ResponseBodies.read(content, MAX_RESPONSE_SIZE)
                        .map(bytes -> new ModelReply(response.status().code(), response.responseHeaders(), bytes)))
                .single()
                .timeout(TIMEOUT, time.uncontrolled().scheduler())
                .onErrorMap(this::unanswered)
                .flatMap(reply -> reply.isSuccess() ? Mono.just(reply.body()) : Mono.error(refused(reply)))
                .retryWhen(Retry.max(ATTEMPTS - 1)
                        .filter(TransientFailure.class::isInstance)
                        .doBeforeRetryAsync(
                                retry -> time.pause(pauseBefore(retry)).then())
                        .onRetryExhaustedThrow((spec, retry) -> retry.failure()));
    }

    private static Duration pauseBefore(Retry.RetrySignal retry) {
        Duration asked = ((TransientFailure) retry.failure()).retryAfter;
        return asked != null ? asked : Jitter.shorten(BACKOFF.after((int) retry.totalRetries() + 1), 0.25);
    }

    private Exception refused(ModelReply reply) {
        String status = name + " responds with status " + reply.status();
        if (!reply.isTemporary()) {
            return new RejectedPromptException(status + reply.reason(key));
        }
        Duration asked = reply.retryAfter(time.now());
        String message = status
                + (reply.status() == 429 ? ", a rate limit" : "")
                + (asked == null
                        ? ""
                        : " (cure: retry in " + asked.plusMillis(999).toSeconds() + "s)");
        return reply.forbidsRetry() || (asked != null && asked.compareTo(MAX_PAUSE) > 0)
                ? new IOException(message)
                : new TransientFailure(message, asked);
    }

    private Throwable unanswered(Throwable error) {
        if (error instanceof MemoryLimitException) {
            return error;
        } else if (error instanceof MessageTooLargeException) {
            return new RejectedPromptException(
                    name + " responds with more than " + MAX_RESPONSE_SIZE + " bytes (cure: ask for fewer tokens)");
        } else if (error instanceof TimeoutException) {
            return new IOException(name + " has not responded within " + TIMEOUT.toMinutes() + " minutes");
        }
        // The messages of decoders quote what they have received.
        Throwable root = ErrorMessages.rootCause(error);
        boolean isHarmless = root instanceof SocketException
                || error instanceof UnknownHostException
                || error instanceof SSLHandshakeException;
        String reason = isHarmless ? ErrorMessages.of(root) : root.getClass().getSimpleName();
        return new TransientFailure(name + " cannot be reached: " + reason, null);
    }

    /** For the rejection of a request to the default model of a component. */
    public static RejectedPromptException withAdviceOnDefault(RejectedPromptException rejection, String model) {
        String message = String.valueOf(rejection.getMessage());
        return UNKNOWN_MODEL.matcher(message).find()
                ? new RejectedPromptException(message + "; the service may have retired the default model " + model
                        + " (cure: set the field model to a current one)")
                : rejection;
    }

    /** The failure for a successful response that has no answer. */
    public RuntimeException unreadable(String api) {
        return new IllegalStateException(
                name + " has sent no answer (expected: a response of " + api + "; cure: check the field endpoint)");
    }

    /** Ends running and waiting requests with an error. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            requests.close();
            closed.tryEmitEmpty();
            return connections.disposeLater();
        });
    }
}
