package dev.inlay.internal.network.peer;

import dev.inlay.internal.network.app.StatusMapping;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Adds the reason of TLS failures to the status of calls, and logs it. gRPC itself only reports "io exception".
 * Thread-safe.
 */
final class TlsFailureInterceptors {

    private final Supplier<String> own;
    private final TlsFailureLog log;

    /** @param own describes the certificate of this program */
    TlsFailureInterceptors(Supplier<String> own, TimeSource time) {
        this.own = own;
        this.log = new TlsFailureLog(time);
    }

    /** The interceptor for the connection to an application. */
    ClientInterceptor forCallee(String callee) {
        return new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return StatusMapping.map(next.newCall(method, options), status -> withReason(callee, status));
            }
        };
    }

    private Status withReason(String callee, Status status) {
        String reason = status.getCode() == Status.Code.UNAVAILABLE && status.getCause() != null
                ? TlsFailure.of(status.getCause(), own.get())
                : null;
        if (reason == null) {
            return status;
        }
        log.log(callee, reason);
        String description = "the other side " + reason;
        return status.withDescription(description).withCause(new SSLException(description));
    }
}
