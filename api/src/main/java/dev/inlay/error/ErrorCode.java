package dev.inlay.error;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a kind of failure. Each building block has an enum of its codes, such as {@link StateError}, whose constants an
 * application compares with {@link InlayException#code()}.
 *
 * <p>A constant also defines how the HTTP and gRPC APIs report the failure: with which {@link #code() code string}, statuses and
 * text. Dapr's SDKs match on those strings and texts, so they never change. Several constants can share one code string.
 *
 * <p>The pages in {@code docs/errors} are generated from these enums by {@code ErrorPagesTests}. The Javadoc of a row
 * explains the error: the first paragraph says what has happened, the others what the user can do.
 */
public interface ErrorCode {

    /** Returns all values that define this error. The other methods return them one by one. */
    Row row();

    /** Returns the code string that the HTTP API reports, such as {@code ERR_STATE_GET}. */
    default String code() {
        return row().code();
    }

    /** Returns the building block to which the error belongs. */
    default Category category() {
        return row().category();
    }

    /** Returns the usual HTTP status. That of an exception can differ: see {@link InlayException#httpStatus()}. */
    default int httpStatus() {
        return row().httpStatus();
    }

    /** Returns the usual gRPC status. That of an exception can differ: see {@link InlayException#grpcStatus()}. */
    default GrpcStatus grpcStatus() {
        return row().grpcStatus();
    }

    /** Returns the machine-readable reason in the error details, or null if the error has no details. */
    default @Nullable Reason reason() {
        return row().reason();
    }

    /**
     * Returns the text with which the APIs report this error.
     *
     * @param arguments the values for the placeholders in {@link Row#template()}
     */
    default String text(Object... arguments) {
        return String.format(row().template(), arguments);
    }

    /**
     * A row of the catalogue.
     *
     * @param code the code that clients receive, {@code ERR_…}
     * @param template the text, in the syntax of {@link String#format}
     * @param reason the reason in the error details; null for older errors, which have no details
     */
    record Row(
            String code,
            Category category,
            int httpStatus,
            GrpcStatus grpcStatus,
            String template,
            @Nullable Reason reason) {}

    /** The building block an error belongs to. */
    enum Category {
        STATE,
        SERVICE_INVOCATION,
        SECRET,
        PUBSUB,
        BINDING,
        CONFIGURATION,
        LOCK,
        CRYPTO,
        ACTOR,
        JOB,
        CONVERSATION,
        HEALTH,
        COMMON,
        WORKFLOW
    }

    /** gRPC status codes. */
    enum GrpcStatus {
        CANCELLED(1),
        UNKNOWN(2),
        INVALID_ARGUMENT(3),
        DEADLINE_EXCEEDED(4),
        NOT_FOUND(5),
        ALREADY_EXISTS(6),
        PERMISSION_DENIED(7),
        RESOURCE_EXHAUSTED(8),
        FAILED_PRECONDITION(9),
        ABORTED(10),
        OUT_OF_RANGE(11),
        UNIMPLEMENTED(12),
        INTERNAL(13),
        UNAVAILABLE(14),
        DATA_LOSS(15),
        UNAUTHENTICATED(16);

        private final int number;

        GrpcStatus(int number) {
            this.number = number;
        }

        /** The numeric code. */
        public int number() {
            return number;
        }
    }

    /**
     * The reason in the details of newer errors.
     *
     * @param text {@code DAPR_…}
     * @param facts which values about the runtime the details contain: {@link #APP_ID}, {@link #NAMESPACE}
     */
    record Reason(String text, List<String> facts) {

        public static final String APP_ID = "appID";
        public static final String NAMESPACE = "namespace";

        static Reason of(String text, String... facts) {
            return new Reason(text, List.of(facts));
        }
    }
}
