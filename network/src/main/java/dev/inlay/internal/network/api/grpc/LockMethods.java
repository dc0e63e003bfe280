package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprLockProtos.TryLockRequest;
import dev.inlay.protocol.internal.api.DaprLockProtos.TryLockResponse;
import dev.inlay.protocol.internal.api.DaprLockProtos.UnlockRequest;
import dev.inlay.protocol.internal.api.DaprLockProtos.UnlockResponse;
import reactor.core.publisher.Mono;

/** The methods for locks. */
final class LockMethods implements GrpcBlock {

    private final RawLockClient locks;

    LockMethods(ApiBackend backend) {
        this.locks = backend.client(RawLockClient.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        methods.add(
                        new ApiGroup("lock", "v1.0-alpha1"),
                        DaprGrpc.getTryLockAlpha1Method(),
                        handlers.of(this::tryLock, TryLockResponse.getDefaultInstance()))
                .add(
                        new ApiGroup("unlock", "v1.0-alpha1"),
                        DaprGrpc.getUnlockAlpha1Method(),
                        handlers.of(this::unlock, UnlockResponse.getDefaultInstance()));
    }

    private Mono<TryLockResponse> tryLock(TryLockRequest request) {
        return locks.tryLock(
                        request.getStoreName(),
                        request.getResourceId(),
                        request.getLockOwner(),
                        request.getExpiryInSeconds())
                .map(isLocked ->
                        TryLockResponse.newBuilder().setSuccess(isLocked).build());
    }

    private Mono<UnlockResponse> unlock(UnlockRequest request) {
        return locks.unlock(request.getStoreName(), request.getResourceId(), request.getLockOwner())
                .map(status ->
                        UnlockResponse.newBuilder().setStatus(convert(status)).build());
    }

    private static UnlockResponse.Status convert(UnlockStatus status) {
        return switch (status) {
            case SUCCESS -> UnlockResponse.Status.SUCCESS;
            case LOCK_DOES_NOT_EXIST -> UnlockResponse.Status.LOCK_DOES_NOT_EXIST;
            case LOCK_BELONGS_TO_OTHERS -> UnlockResponse.Status.LOCK_BELONGS_TO_OTHERS;
        };
    }
}
