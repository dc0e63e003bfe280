package dev.inlay.api.tests;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.local.internal.configuration.InMemoryConfigurationStore;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.GrpcNetwork;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.testkit.internal.component.Calls;
import io.dapr.v1.CommonProtos;
import io.dapr.v1.DaprConfigurationProtos.GetConfigurationRequest;
import io.dapr.v1.DaprConfigurationProtos.SubscribeConfigurationRequest;
import io.dapr.v1.DaprConfigurationProtos.SubscribeConfigurationResponse;
import io.dapr.v1.DaprConfigurationProtos.UnsubscribeConfigurationRequest;
import io.dapr.v1.DaprGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.netty.resources.LoopResources;

/** The gRPC methods for configuration. */
class ConfigurationApiTests {

    private static final SubscribeConfigurationRequest KEY_A = SubscribeConfigurationRequest.newBuilder()
            .setStoreName("config")
            .addKeys("a")
            .build();

    private final InMemoryConfigurationStore store = new InMemoryConfigurationStore();
    private final LoopResources loops = LoopResources.create("test", 1, 1, true);
    private ManagedRuntime runtime;
    private GrpcApiServer api;
    private ManagedChannel channel;
    private DaprGrpc.DaprBlockingStub dapr;

    @BeforeEach
    void open() {
        runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1"))
                .network(new GrpcNetwork().withLoops(loops))
                .factories(List.of(new ComponentFactory() {
                    @Override
                    public String type() {
                        return "configuration.test";
                    }

                    @Override
                    public List<MetadataField> fields() {
                        return List.of();
                    }

                    @Override
                    public ConfigurationStore create(ComponentContext context) {
                        return store;
                    }
                }))
                .component(ComponentManifest.of(
                        "config", "configuration.test", "v1", Map.of(), ResourceSource.of("the test")))
                .build();
        await(runtime.start());
        api = GrpcApiServer.builder(
                        runtime.api(() -> {}), EmbeddedTarget.options(List.of("127.0.0.1"), null, null), loops)
                .build();
        api.start().block(Calls.TIMEOUT);
        channel = NettyChannelBuilder.forAddress(api.addresses().get(0))
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel).withDeadlineAfter(Calls.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        api.stop(Duration.ZERO).block(Calls.TIMEOUT);
        runtime.stop().block(Calls.TIMEOUT);
        loops.disposeLater(Duration.ZERO, Calls.TIMEOUT).block(Calls.TIMEOUT);
    }

    private static UnsubscribeConfigurationRequest unsubscribe(String id) {
        return UnsubscribeConfigurationRequest.newBuilder().setId(id).build();
    }

    @Test
    void itemsAreReadInBothVersionsAndAnUnknownStoreHasDaprsError() {
        store.set("a", new ConfigurationItem("1", "7", Map.of("by", "ada")));
        GetConfigurationRequest.Builder all =
                GetConfigurationRequest.newBuilder().setStoreName("config");

        assertThat(dapr.getConfiguration(all.build()).getItemsMap())
                .isEqualTo(Map.of(
                        "a",
                        CommonProtos.ConfigurationItem.newBuilder()
                                .setValue("1")
                                .setVersion("7")
                                .putMetadata("by", "ada")
                                .build()));
        assertThat(dapr.getConfigurationAlpha1(all.addKeys("missing").build()).getItemsMap())
                .isEmpty();
        assertThatThrownBy(() -> dapr.subscribeConfiguration(
                                KEY_A.toBuilder().setStoreName("other").build())
                        .next())
                .hasMessage("INVALID_ARGUMENT: configuration store other not found");
    }

    @Test
    void aStreamBeginsWithItsIdHasEveryWriteAndEndsAtUnsubscribe() {
        store.set("a", ConfigurationItem.of("1"));
        Iterator<SubscribeConfigurationResponse> stream = dapr.subscribeConfigurationAlpha1(KEY_A);
        SubscribeConfigurationResponse first = stream.next();
        assertThat(first.getItemsMap()).isEmpty();

        store.set("a", ConfigurationItem.of("1"));
        SubscribeConfigurationResponse equal = stream.next();
        assertThat(equal.getId()).isEqualTo(first.getId()).hasSize(36);
        assertThat(equal.getItemsOrThrow("a").getValue()).isEqualTo("1");
        store.set("a", ConfigurationItem.DELETED);
        assertThat(stream.next().getItemsMap())
                .isEqualTo(Map.of("a", CommonProtos.ConfigurationItem.getDefaultInstance()));

        assertThat(dapr.unsubscribeConfiguration(unsubscribe(first.getId())).getOk())
                .isTrue();
        assertThat(stream.hasNext()).isFalse();
        assertThat(dapr.unsubscribeConfigurationAlpha1(unsubscribe(first.getId()))
                        .getMessage())
                .isEqualTo("failed to unsubscribe to configuration request " + first.getId()
                        + ": subscription does not exist");
    }

    @Test
    void aCallerWhoDoesNotReadGetsTheLastValueAndTheStreamEndsAtTheShutdown() {
        Iterator<SubscribeConfigurationResponse> stream = dapr.subscribeConfiguration(KEY_A);
        stream.next();

        String large = "x".repeat(100_000);
        for (int version = 1; version <= 2_000; version++) {
            store.set("a", new ConfigurationItem(large, Integer.toString(version), Map.of()));
        }
        int received = 1;
        while (!stream.next().getItemsOrThrow("a").getVersion().equals("2000")) {
            received++;
        }
        assertThat(received).isLessThan(500);

        await(runtime.stopInbound());
        stream.forEachRemaining(repeated ->
                assertThat(repeated.getItemsOrThrow("a").getVersion()).isEqualTo("2000"));
    }
}
