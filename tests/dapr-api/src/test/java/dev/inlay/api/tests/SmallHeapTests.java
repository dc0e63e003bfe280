package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.inlay.testkit.process.ChildProcess;
import io.dapr.v1.CommonProtos.StateItem;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprStateProtos.SaveStateRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A runtime in a process with little memory, and more requests than fit into it. */
@Tag("slow")
class SmallHeapTests {

    /** Serves the gRPC API, and writes its port to a file of the folder that it is given. */
    static final class Server {

        private Server() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Path folder = Path.of(arguments[0]);
            EmbeddedTarget target = new EmbeddedTarget.Setup("app", folder)
                    .store("statestore", "state.in-memory")
                    .start()
                    .opened();
            Files.move(
                    Files.writeString(folder.resolve("new"), String.valueOf(target.grpcPort())),
                    folder.resolve("port"));
            Thread.currentThread().join();
        }
    }

    @Test
    void aFloodOfLargeMessagesOnOneConnectionIsServedOrRefused(@TempDir Path folder) throws Exception {
        List<String> command = ChildProcess.javaCommand(
                List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"),
                Server.class,
                folder.toString());
        try (ChildProcess server = ChildProcess.start(command, Map.of(), folder.resolve("output"))) {
            server.awaitReady(() -> Files.exists(folder.resolve("port")));
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1", Integer.parseInt(Files.readString(folder.resolve("port"))))
                    .usePlaintext()
                    .build();
            try {
                assertThat(save(channel, 1)).containsExactly(Code.OK);
                assertThat(save(channel, 100)).contains(Code.OK).isSubsetOf(Code.OK, Code.RESOURCE_EXHAUSTED);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static List<Code> save(ManagedChannel channel, int count) throws InterruptedException {
        SaveStateRequest request = SaveStateRequest.newBuilder()
                .setStoreName("statestore")
                .addStates(StateItem.newBuilder().setKey("k").setValue(ByteString.copyFrom(new byte[3 << 20])))
                .build();
        List<Future<?>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(DaprGrpc.newFutureStub(channel)
                    .withDeadlineAfter(2, TimeUnit.MINUTES)
                    .saveState(request));
        }
        List<Code> results = new ArrayList<>();
        for (Future<?> call : calls) {
            try {
                call.get();
                results.add(Code.OK);
            } catch (ExecutionException e) {
                results.add(Status.fromThrowable(e).getCode());
            }
        }
        return results;
    }
}
