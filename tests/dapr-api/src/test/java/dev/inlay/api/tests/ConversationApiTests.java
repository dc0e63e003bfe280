package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationInput;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationRequest;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationRequestAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResultAlpha2;
import dev.inlay.protocol.internal.api.DaprGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC methods. They share their translation with the HTTP API, whose cases are in {@code conversation.wire}. */
class ConversationApiTests {

    private ApiTarget target;
    private ManagedChannel channel;
    private DaprGrpc.DaprBlockingStub dapr;

    @BeforeEach
    void open(@TempDir Path folder) {
        target = new EmbeddedTarget.Setup("app", folder)
                .store("echo", "conversation.echo")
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

    @Test
    @SuppressWarnings("deprecation")
    void theFirstVersionReturnsTheText() {
        ConversationRequest request = ConversationRequest.newBuilder()
                .setName("echo")
                .addInputs(ConversationInput.newBuilder()
                        .setContent("I am ann@example.com")
                        .setScrubPII(true))
                .build();

        assertThat(dapr.converseAlpha1(request).getOutputs(0).getResult()).isEqualTo("I am <EMAIL_ADDRESS>");
    }

    @Test
    void theSecondVersionHasToolsUsageAndDaprsErrors() {
        ConversationRequestAlpha2.Builder request =
                ConversationRequestAlpha2.newBuilder().setName("echo");
        assertThatThrownBy(() -> dapr.converseAlpha2(request.build()))
                .hasMessage("INVALID_ARGUMENT: failed conversing with component echo: missing inputs in request");
        request.addInputsBuilder()
                .addMessagesBuilder()
                .getOfUserBuilder()
                .addContentBuilder()
                .setText("what time is it");
        request.addToolsBuilder().getFunctionBuilder().setName("clock");

        ConversationResultAlpha2 result = dapr.converseAlpha2(request.build()).getOutputs(0);

        assertThat(result.getChoices(0)
                        .getMessage()
                        .getToolCalls(0)
                        .getFunction()
                        .getName())
                .isEqualTo("clock");
        assertThat(result.getUsage().getTotalTokens()).isEqualTo(8);
    }
}
