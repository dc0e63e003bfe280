package dev.inlay.azure.internal;

import com.azure.core.exception.ClientAuthenticationException;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The calls of one client: limited, started off the event loops, and repeated where that is safe. Clients must not retry by themselves: a
 * conditional write whose response was lost would be rejected because of its own first attempt.
 */
public final class AzureCalls<C> {

    private static final int CONCURRENCY = 64;
    private static final HttpHeaderName ERROR_CODE = HttpHeaderName.fromString("x-ms-error-code");

    private final String what;
    private final int retries;
    private final TimeSource time;
    private final Supplier<C> builder;
    private final Function<HttpResponseException, @Nullable String> codeInBody;
    private final Limiter limiter;
    private @Nullable C client;

    /**
     * @param what names the container, queue or table in messages
     * @param builder may block
     * @param codeInBody the error code of a response that has no header for it
     */
    public AzureCalls(
            String what,
            int retries,
            TimeSource time,
            Supplier<C> builder,
            Function<HttpResponseException, @Nullable String> codeInBody) {
        this.what = what;
        this.retries = retries;
        this.time = time.uncontrolled();
        this.builder = builder;
        this.codeInBody = codeInBody;
        this.limiter = new Limiter("the calls of " + what, CONCURRENCY, QueueLimit.STANDARD);
    }

    /** A call that may be executed twice. */
    public <T> Mono<T> repeatable(long bytes, Function<C, Mono<T>> call) {
        return run(
                bytes,
                call,
                error -> error instanceof AzureFailure failure
                        ? failure.isTemporary()
                        : error instanceof IOException
                                || error instanceof TimeoutException
                                || ErrorMessages.rootCause(error) instanceof IOException);
    }

    /** A call that is repeated only if the service has turned it away. */
    public <T> Mono<T> once(long bytes, Function<C, Mono<T>> call) {
        return run(bytes, call, error -> error instanceof AzureFailure failure && failure.isThrottled());
    }

    /** For {@code init}, which the runtime need not repeat if the request or its credentials are refused. */
    public <T> Mono<T> initial(Function<C, Mono<T>> call) {
        return once(0, call)
                .onErrorMap(
                        AzureFailure.withStatus(400)
                                .or(AzureFailure.withStatus(401))
                                .or(AzureFailure.withStatus(403)),
                        error -> new InvalidComponentException(ErrorMessages.of(error)));
    }

    private <T> Mono<T> run(long bytes, Function<C, Mono<T>> call, Predicate<Throwable> isRepeated) {
        return limiter.run(
                bytes,
                start(() -> call.apply(client()))
                        .onErrorMap(this::translate)
                        .retryWhen(Retry.backoff(retries, Duration.ofMillis(800))
                                .maxBackoff(Duration.ofSeconds(10))
                                .scheduler(time.scheduler())
                                .filter(isRepeated)
                                .onRetryExhaustedThrow((spec, signal) -> signal.failure())));
    }

    private Throwable translate(Throwable error) {
        if (error instanceof ClientAuthenticationException
                || error.getClass().getName().startsWith("com.microsoft.aad.")) {
            return new IllegalStateException(
                    "Microsoft Entra ID has given no token for " + what + ": " + ErrorMessages.of(error), error);
        }
        if (error instanceof HttpResponseException refusal && refusal.getResponse() != null) {
            String header = refusal.getResponse().getHeaderValue(ERROR_CODE);
            return new AzureFailure(
                    what,
                    refusal.getResponse().getStatusCode(),
                    Objects.toString(header == null ? codeInBody.apply(refusal) : header, ""));
        }
        // Neither the JDK's exception nor its cause has a message.
        return error instanceof ConnectException ? new ConnectException("cannot connect to " + what) : error;
    }

    private synchronized C client() {
        if (client == null) {
            client = builder.get();
        }
        return client;
    }

    /** Rejects waiting and later calls. */
    public Mono<Void> close() {
        return Mono.fromRunnable(limiter::close);
    }

    /** Assembles a call on a thread that may block, and whose class loader has the SDK also in the sidecar. */
    public static <T> Mono<T> start(Callable<Mono<T>> call) {
        return ComponentCode.blocking(AzureCalls.class, call).flatMap(Function.identity());
    }
}
