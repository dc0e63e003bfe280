package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprGrpc.DaprBlockingStub;
import io.dapr.v1.DaprMetadataProtos.GetMetadataRequest;
import io.dapr.v1.DaprMetadataProtos.GetMetadataResponse;
import io.dapr.v1.DaprMetadataProtos.SetMetadataRequest;
import io.dapr.v1.DaprSecretProtos.GetBulkSecretRequest;
import io.dapr.v1.DaprSecretProtos.GetSecretRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour of the gRPC API for secrets and metadata. Subclasses verify it for Inlay and for daprd. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SecretsAndMetadataContract {

    private ApiTarget target;
    private ManagedChannel channel;
    private DaprBlockingStub dapr;

    /**
     * Starts a runtime with app id {@code app}, a state store {@code statestore} and a secret store {@code secrets}.
     */
    abstract ApiTarget start(Path folder);

    @BeforeAll
    void open(@TempDir Path folder) {
        target = start(folder);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", target.grpcPort())
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    @AfterAll
    void close() {
        if (target != null) {
            channel.shutdownNow();
            target.close();
        }
    }

    @Test
    void returnsOneOrAllSecrets() {
        assertThat(dapr.getSecret(GetSecretRequest.newBuilder()
                                .setStoreName("secrets")
                                .setKey("one")
                                .build())
                        .getDataMap())
                .isEqualTo(java.util.Map.of("one", "1"));
        assertThat(dapr
                        .getBulkSecret(GetBulkSecretRequest.newBuilder()
                                .setStoreName("secrets")
                                .build())
                        .getDataMap()
                        .entrySet()
                        .stream()
                        .map(entry -> entry.getKey() + entry.getValue().getSecretsMap()))
                .containsExactlyInAnyOrder("one{one=1}", "two:a{two:a=b}");
    }

    @Test
    void reportsAnUnknownSecret() {
        CallFailure failure = CallFailure.of(() -> dapr.getSecret(GetSecretRequest.newBuilder()
                .setStoreName("secrets")
                .setKey("none")
                .build()));
        assertThat(failure.code()).isEqualTo(Code.INTERNAL);
        assertThat(failure.message())
                .isEqualTo("failed getting secret with key none from secret store secrets: secret none not found");
        assertThat(failure.details()).isEmpty();
    }

    @Test
    void reportsAnUnknownSecretStore() {
        CallFailure failure = CallFailure.of(() -> dapr.getBulkSecret(
                GetBulkSecretRequest.newBuilder().setStoreName("nope").build()));
        assertThat(failure.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(failure.message()).isEqualTo("failed finding secret store with key nope");
        assertThat(failure.details()).isEmpty();
    }

    @Test
    void returnsMetadataAndKeepsAddedAttributes() {
        assertThat(dapr.setMetadata(SetMetadataRequest.newBuilder()
                        .setKey("colour")
                        .setValue("blue")
                        .build()))
                .isNotNull();
        GetMetadataResponse metadata = dapr.getMetadata(GetMetadataRequest.getDefaultInstance());
        assertThat(metadata.getId()).isEqualTo("app");
        assertThat(metadata.getExtendedMetadataMap()).containsEntry("colour", "blue");
        assertThat(metadata.getRuntimeVersion()).isNotEmpty();
        assertThat(metadata.getActorRuntime().getRuntimeStatus().name()).isEqualTo("DISABLED");
        assertThat(metadata.getActorRuntime().getPlacement()).isEqualTo("placement: disconnected");
        assertThat(metadata.getRegisteredComponentsList()).anySatisfy(component -> {
            assertThat(component.getName()).isEqualTo("statestore");
            assertThat(component.getVersion()).isEqualTo("v1");
            assertThat(component.getCapabilitiesList()).contains("ETAG", "TTL");
        });
        assertThat(metadata.getAppConnectionProperties().getProtocol()).isEqualTo("http");
        assertThat(metadata.getAppConnectionProperties().getChannelAddress()).isEqualTo("127.0.0.1");
    }
}
