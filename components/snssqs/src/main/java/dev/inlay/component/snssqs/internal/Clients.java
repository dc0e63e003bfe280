package dev.inlay.component.snssqs.internal;

import dev.inlay.aws.internal.AwsConnection;
import dev.inlay.aws.internal.AwsFailures;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.failure.BrokerException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.sns.SnsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sts.StsAsyncClient;

/** The clients of a broker. The SDK retries calls that are throttled or get no reply. */
final class Clients {

    final SnsAsyncClient sns;
    final SqsAsyncClient sqs;
    final StsAsyncClient sts;

    /** Subscribers have no part in it, so that a backlog of publications cannot keep them from extending a timeout. */
    final Limiter publications;

    private final AwsConnection connection;

    /** Blocks. */
    Clients(AwsConnection connection) {
        this.connection = connection;
        sns = connection.client(SnsAsyncClient.builder());
        sqs = connection.client(SqsAsyncClient.builder());
        sts = connection.client(StsAsyncClient.builder());
        publications = connection.limiter("publishing to SNS");
    }

    <T> Mono<T> call(Supplier<CompletableFuture<T>> call) {
        return connection.call(call);
    }

    /** @param attempt follows "could not" */
    static Throwable failure(String attempt, Throwable error) {
        if (error instanceof BrokerException) {
            return error;
        }
        String reason = AwsFailures.describe(error);
        if (reason.contains("Message too long")) {
            reason += " " + Notification.SIZE_CURE;
        } else if (reason.contains("already exists with different")) {
            reason += " (cure: set disableEntityManagement for the entities that you create yourself)";
        }
        boolean isRetryable = AwsFailures.isTransient(error)
                || error instanceof TimeoutException
                || error instanceof RejectedExecutionException;
        Throwable cause = Objects.requireNonNullElse(AwsFailures.safeCause(error), new IllegalStateException(reason));
        return new BrokerException("could not " + attempt + ": " + reason, cause, isRetryable);
    }
}
