package dev.inlay.error;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A structured detail of an error. The types are those of google.rpc's error details, which Dapr's newer errors have
 * over HTTP and gRPC.
 *
 * @see <a href="https://github.com/googleapis/googleapis/blob/master/google/rpc/error_details.proto">error_details</a>
 */
public sealed interface ErrorDetail {

    /**
     * The reason in machine-readable form.
     *
     * @param domain who defines the reason; {@code dapr.io} for those of the runtime
     * @param reason {@code DAPR_…}
     * @param metadata additional values; null if Dapr sends none
     */
    record Info(String domain, String reason, @Nullable Map<String, String> metadata) implements ErrorDetail {

        private static final String DAPR = "dapr.io";

        /** Creates the detail in Dapr's domain. */
        public Info(String reason, @Nullable Map<String, String> metadata) {
            this(DAPR, reason, metadata);
        }
    }

    /**
     * The resource that the error is about.
     *
     * @param type its type, as {@code state}
     * @param name its name
     */
    record Resource(String type, String name, String owner, String description) implements ErrorDetail {

        /** Creates the detail without an owner and a description. */
        public Resource(String type, String name) {
            this(type, name, "", "");
        }
    }

    /** An invalid field of the request. */
    record BadField(String field, String description) implements ErrorDetail {}

    /** A page that helps to correct the error. */
    record Help(String url, String description) implements ErrorDetail {}
}
