package dev.inlay.internal.network.peer;

import io.grpc.Status;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides which gRPC methods the {@link GrpcProxy} does not forward. */
final class ProxiedMethods {

    /** A server may decode or normalize any other name, and run a method that access control has not seen. */
    private static final Pattern CANONICAL = Pattern.compile("\\w[\\w.-]*/\\w[\\w.-]*");

    private ProxiedMethods() {}

    /** Null if the method is forwarded. */
    static @Nullable Status refusalOf(String fullName) {
        if (!CANONICAL.matcher(fullName).matches()) {
            return Status.INVALID_ARGUMENT.withDescription(
                    "the name of the method is invalid (expected: SERVICE/METHOD)");
        } else if (fullName.startsWith("dapr.proto.internals.")) {
            // The callee would believe whatever the request says about its caller.
            return denied("internal API");
        } else if (fullName.startsWith("dapr.proto.runtime.v1.AppCallback")) {
            // The application would take it for an event or a call that its runtime has checked.
            return denied("app callback API");
        }
        return null;
    }

    private static Status denied(String api) {
        return Status.PERMISSION_DENIED.withDescription("the Dapr " + api + " cannot be called through the gRPC proxy");
    }
}
