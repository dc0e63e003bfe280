package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprLockProtos.TryLockRequest;
import io.dapr.v1.DaprLockProtos.UnlockRequest;
import io.dapr.v1.DaprLockProtos.UnlockResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC methods for locks. */
class LockApiTests {

    private ApiTarget target;
    private ManagedChannel channel;
    private DaprGrpc.DaprBlockingStub dapr;

    @BeforeEach
    void open(@TempDir Path folder) {
        target = new EmbeddedTarget.Setup("app", folder)
                .store("locks", "lock.in-memory")
                .start()
                .opened();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", target.grpcPort())
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        target.close();
    }

    private boolean tryLock(String store, String resource, String owner) {
        return dapr.tryLockAlpha1(TryLockRequest.newBuilder()
                        .setStoreName(store)
                        .setResourceId(resource)
                        .setLockOwner(owner)
                        .setExpiryInSeconds(3_600)
                        .build())
                .getSuccess();
    }

    private UnlockResponse.Status unlock(String owner) {
        return dapr.unlockAlpha1(UnlockRequest.newBuilder()
                        .setStoreName("locks")
                        .setResourceId("r")
                        .setLockOwner(owner)
                        .build())
                .getStatus();
    }

    @Test
    void aLockHasOneOwnerWhoAloneReleasesIt() {
        assertThat(tryLock("locks", "r", "a")).isTrue();
        assertThat(tryLock("locks", "r", "b")).isFalse();
        assertThat(unlock("b")).isEqualTo(UnlockResponse.Status.LOCK_BELONGS_TO_OTHERS);
        assertThat(unlock("a")).isEqualTo(UnlockResponse.Status.SUCCESS);
        assertThat(unlock("a")).isEqualTo(UnlockResponse.Status.LOCK_DOES_NOT_EXIST);
    }

    @Test
    void errorsAreDaprs() {
        assertThatThrownBy(() -> tryLock("locks", "", "a"))
                .hasMessage("INVALID_ARGUMENT: ResourceId is empty in lock store locks");
        assertThatThrownBy(() -> unlock("")).hasMessage("INVALID_ARGUMENT: LockOwner is empty in lock store locks");
        assertThatThrownBy(() -> tryLock("other", "r", "a")).hasMessage("INVALID_ARGUMENT: lock store other not found");
        assertThatThrownBy(() -> tryLock("locks", "a||b", "a"))
                .hasMessageStartingWith("INTERNAL: failed to try acquiring lock");
    }
}
