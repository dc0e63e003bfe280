package dev.inlay.aws.internal;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryPolicy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.retry.RetryPolicyContext;

/** Classifies and words the exceptions of the SDK. */
public final class AwsFailures {

    private static final int MAX_LENGTH = 600;

    private AwsFailures() {}

    /** Whether the same request can succeed later. */
    public static boolean isTransient(Throwable error) {
        if (error instanceof AwsServiceException refusal) {
            return refusal.statusCode() >= 500 || refusal.isRetryableException() || isRetriedBySdk(refusal);
        }
        return error instanceof SdkClientException;
    }

    /** Throttling, clock skew and some error codes. */
    @SuppressWarnings("deprecation") // A retry strategy, the successor, cannot be asked about one error.
    private static boolean isRetriedBySdk(AwsServiceException refusal) {
        return AwsRetryPolicy.defaultRetryCondition()
                .shouldRetry(RetryPolicyContext.builder()
                        .exception(refusal)
                        .httpStatusCode(refusal.statusCode())
                        .build());
    }

    /** Whether the service has certainly not executed the request. */
    public static boolean hadNoEffect(Throwable error) {
        if (error instanceof AwsServiceException refusal) {
            return refusal.statusCode() < 500;
        }
        Throwable root = ErrorMessages.rootCause(error);
        return error instanceof NoCredentialsException
                || root instanceof ConnectException
                || root instanceof UnknownHostException;
    }

    /** Only the first line: after a wrong signature, AWS quotes the request with its session token. */
    public static String describe(Throwable error) {
        String text = ErrorMessages.of(error);
        if (error instanceof AwsServiceException refusal && refusal.awsErrorDetails() != null) {
            AwsErrorDetails details = refusal.awsErrorDetails();
            text = Objects.toString(details.errorCode(), "status " + refusal.statusCode())
                    + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
        }
        String line = text.lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), MAX_LENGTH));
    }

    /**
     * What a component fails with. The runtime takes an {@link IOException} for an outage.
     *
     * @param subject as {@code table orders}
     */
    public static Throwable of(String subject, Throwable error) {
        if (!(error instanceof SdkException)) {
            return error;
        }
        String message = subject + ": " + describe(error);
        return isTransient(error)
                ? new IOException(message, safeCause(error))
                : new InlayException(CommonError.INTERNAL, message);
    }

    /** The error, unless it has a text of the service, which {@link #describe} would shorten. */
    public static @Nullable Throwable safeCause(Throwable error) {
        return error instanceof AwsServiceException ? null : error;
    }
}
