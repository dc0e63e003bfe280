package dev.inlay.controlplane.scheduler;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the callers of the scheduler: an application only manages its own jobs, and only receives those of its own workflows.
 * Must be used on the thread that starts a call. Thread-safe.
 */
final class AppAuthorization {

    private final boolean hasTls;
    private final Runnable rejected;

    /**
     * @param hasTls whether callers have an identity; otherwise they are believed
     * @param rejected is called for each rejected call
     */
    AppAuthorization(boolean hasTls, Runnable rejected) {
        this.hasTls = hasTls;
        this.rejected = rejected;
    }

    /** @throws StatusRuntimeException if the caller is not the application in the metadata */
    void check(JobMetadata metadata) {
        check(metadata.getNamespace(), metadata.getAppId());
    }

    /** @throws StatusRuntimeException if the caller must not receive these jobs */
    void check(WatchJobsRequestInitial request) {
        check(request.getNamespace(), request.getAppId());
        String own = InternalActorTypes.PREFIX + request.getNamespace() + "." + request.getAppId() + ".";
        Stream<String> limited = request.getConcurrencyLimitsList().stream()
                .map(limit -> limit.getActor().getType());
        Stream.concat(request.getActorTypesList().stream(), limited)
                .filter(type -> hasTls && InternalActorTypes.contains(type) && !type.startsWith(own))
                .findFirst()
                .ifPresent(foreign -> {
                    throw reject(Status.PERMISSION_DENIED.withDescription(
                            "actor type " + foreign + " belongs to the workflows of another application"));
                });
    }

    /** @throws StatusRuntimeException if the caller is not this application */
    void check(String namespace, String appId) {
        if (namespace.isEmpty() || appId.isEmpty()) {
            throw reject(Status.INVALID_ARGUMENT.withDescription("missing namespace or appID in request"));
        }
        if (hasTls) {
            check(CallerIdentity.current(), namespace, appId);
        }
    }

    private void check(@Nullable SpiffeId caller, String namespace, String appId) {
        if (caller == null) {
            throw reject(Status.UNAUTHENTICATED.withDescription("failed to get identity from context"));
        }
        if (!caller.namespace().equals(namespace) || !caller.appId().equals(appId)) {
            throw reject(Status.PERMISSION_DENIED.withDescription("identity does not match request"));
        }
    }

    private StatusRuntimeException reject(Status status) {
        rejected.run();
        return status.asRuntimeException();
    }
}
