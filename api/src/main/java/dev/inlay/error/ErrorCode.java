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
        /** The state API. */
        STATE,
        /** Service invocation. */
        SERVICE_INVOCATION,
        /** The secrets API. */
        SECRET,
        /** Publish and subscribe. */
        PUBSUB,
        /** Bindings. */
        BINDING,
        /** The configuration API. */
        CONFIGURATION,
        /** Locks. */
        LOCK,
        /** Cryptography. */
        CRYPTO,
        /** Actors. */
        ACTOR,
        /** Jobs. */
        JOB,
        /** Language models. */
        CONVERSATION,
        /** Health checks. */
        HEALTH,
        /** No particular building block. */
        COMMON,
        /** Workflows. */
        WORKFLOW
    }

    /** gRPC status codes. */
    enum GrpcStatus {
        /** gRPC's status {@code CANCELLED}. */
        CANCELLED(1),
        /** gRPC's status {@code UNKNOWN}. */
        UNKNOWN(2),
        /** gRPC's status {@code INVALID_ARGUMENT}. */
        INVALID_ARGUMENT(3),
        /** gRPC's status {@code DEADLINE_EXCEEDED}. */
        DEADLINE_EXCEEDED(4),
        /** gRPC's status {@code NOT_FOUND}. */
        NOT_FOUND(5),
        /** gRPC's status {@code ALREADY_EXISTS}. */
        ALREADY_EXISTS(6),
        /** gRPC's status {@code PERMISSION_DENIED}. */
        PERMISSION_DENIED(7),
        /** gRPC's status {@code RESOURCE_EXHAUSTED}. */
        RESOURCE_EXHAUSTED(8),
        /** gRPC's status {@code FAILED_PRECONDITION}. */
        FAILED_PRECONDITION(9),
        /** gRPC's status {@code ABORTED}. */
        ABORTED(10),
        /** gRPC's status {@code OUT_OF_RANGE}. */
        OUT_OF_RANGE(11),
        /** gRPC's status {@code UNIMPLEMENTED}. */
        UNIMPLEMENTED(12),
        /** gRPC's status {@code INTERNAL}. */
        INTERNAL(13),
        /** gRPC's status {@code UNAVAILABLE}. */
        UNAVAILABLE(14),
        /** gRPC's status {@code DATA_LOSS}. */
        DATA_LOSS(15),
        /** gRPC's status {@code UNAUTHENTICATED}. */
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

        /** The app id. */
        public static final String APP_ID = "appID";
        /** The namespace. */
        public static final String NAMESPACE = "namespace";

        static Reason of(String text, String... facts) {
            return new Reason(text, List.of(facts));
        }
    }
}
