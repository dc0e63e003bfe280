package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import io.dapr.v1.CommonProtos.InvokeRequest;
import io.dapr.v1.CommonProtos.StateItem;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprGrpc.DaprBlockingStub;
import io.dapr.v1.DaprInvokeProtos.InvokeServiceRequest;
import io.dapr.v1.DaprStateProtos.GetBulkStateRequest;
import io.dapr.v1.DaprStateProtos.GetStateRequest;
import io.dapr.v1.DaprStateProtos.SaveStateRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC API refuses what does not fit into its memory. */
class GrpcMemoryTests {

    private static final MemoryBudget BUDGET = MemoryBudget.PROCESS;
    private static final int MIB = 1 << 20;

    private final Reservation others = BUDGET.reservation();
    private EmbeddedTarget target;
    private ManagedChannel channel;
    private DaprBlockingStub dapr;

    @BeforeEach
    void start(@TempDir Path folder) {
        target = new EmbeddedTarget.Setup("app", folder)
                .store("statestore", "state.in-memory")
                .start()
                .opened();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", target.grpcPort())
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        others.release();
        channel.shutdownNow();
        target.close();
    }

    private static SaveStateRequest save(int size) {
        return SaveStateRequest.newBuilder()
                .setStoreName("statestore")
                .addStates(StateItem.newBuilder().setKey("k").setValue(ByteString.copyFrom(new byte[size])))
                .build();
    }

    private int storedSize() {
        return dapr.getState(GetStateRequest.newBuilder()
                        .setStoreName("statestore")
                        .setKey("k")
                        .build())
                .getData()
                .size();
    }

    @Test
    void callsAreRefusedBeforeOperationsAndBothUntilMemoryIsFree() {
        InvokeServiceRequest invoke = InvokeServiceRequest.newBuilder()
                .setId("app")
                .setMessage(InvokeRequest.newBuilder().setMethod("m"))
                .build();
        others.force(BUDGET.limit() / 8 * 7);
        assertThat(CallFailure.of(() -> dapr.invokeService(invoke)).code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        dapr.saveState(save(1));

        others.force(BUDGET.limit());
        assertThat(CallFailure.of(() -> dapr.saveState(save(2))).message()).contains("overloaded", "-Xmx");

        others.release();
        assertThat(storedSize()).isEqualTo(1);
    }

    @Test
    void aMessageIsRefusedWhileItArrivesAndHasNoEffect() throws Exception {
        storedSize();
        CompletableFuture<Status> end = new CompletableFuture<>();
        var call = channel.newCall(DaprGrpc.getSaveStateMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        // The server admits the calls of a connection in their order.
        storedSize();

        others.force(BUDGET.limit() + 1);
        call.sendMessage(save(3 * MIB));
        call.halfClose();

        assertThat(end.get(60, TimeUnit.SECONDS).getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        others.release();
        assertThat(storedSize()).isZero();
    }

    @Test
    void aBulkReadThatWouldExhaustTheHeapIsRefused() {
        dapr.saveState(save(3 * MIB));
        GetBulkStateRequest read = GetBulkStateRequest.newBuilder()
                .setStoreName("statestore")
                .addAllKeys(Collections.nCopies((int) (BUDGET.limit() / MIB), "k"))
                .build();

        CallFailure failure = CallFailure.of(() -> dapr.getBulkState(read));

        assertThat(failure.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(failure.message()).contains("the response would take more than", "ask for less");
        assertThat(storedSize()).isEqualTo(3 * MIB);
    }
}
