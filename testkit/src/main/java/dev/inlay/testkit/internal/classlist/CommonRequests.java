package dev.inlay.testkit.internal.classlist;

import com.google.protobuf.ByteString;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import dev.inlay.protocol.internal.api.CommonProtos.InvokeRequest;
import dev.inlay.protocol.internal.api.CommonProtos.StateItem;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprGrpc.DaprBlockingStub;
import dev.inlay.protocol.internal.api.DaprInvokeProtos.InvokeServiceRequest;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.SaveStateRequest;
import dev.inlay.testkit.internal.daprd.Daprd;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The requests that applications send most, by HTTP and gRPC. Throws an exception if one fails. */
final class CommonRequests {

    private static final String ITEM = "[{\"key\":\"order\",\"value\":{\"id\":1}}]";
    private static final String TRANSACTION = """
            {"operations": [
              {"operation": "upsert", "request": {"key": "order", "value": {"id": 1}}},
              {"operation": "delete", "request": {"key": "order"}}]}
            """;

    private final Daprd sidecar;
    private final List<String> stores;
    private final String callee;

    /** @param callee the app id of another application */
    CommonRequests(Daprd sidecar, List<String> stores, String callee) {
        this.sidecar = sidecar;
        this.stores = stores;
        this.callee = callee;
    }

    void send() {
        for (String store : stores) {
            String path = "/v1.0/state/" + store;
            http("POST", path, ITEM);
            http("GET", path + "/order", "");
            http("POST", path + "/bulk", "{\"keys\":[\"order\"]}");
            http("POST", path + "/transaction", TRANSACTION);
            http("DELETE", path + "/order", "");
        }
        http("POST", "/v1.0/invoke/" + callee + "/method/orders", "{\"id\":1}");
        http("GET", "/v1.0/healthz", "");
        http("GET", "/v1.0/metadata", "");
        sendByGrpc();
        check("GET metrics", sidecar.send(URI.create("http://127.0.0.1:" + sidecar.metricsPort()), "GET", ""));
    }

    private void http(String method, String path, String body) {
        check(method + " " + path, sidecar.send(method, path, body, "content-type", "application/json"));
    }

    private static void check(String request, HttpResponse<byte[]> response) {
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(request + " got status " + response.statusCode() + ": "
                    + new String(response.body(), StandardCharsets.UTF_8));
        }
    }

    private void sendByGrpc() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", sidecar.grpcPort())
                .usePlaintext()
                .build();
        try {
            DaprBlockingStub stub = DaprGrpc.newBlockingStub(channel);
            for (String store : stores) {
                stub.saveState(SaveStateRequest.newBuilder()
                        .setStoreName(store)
                        .addStates(StateItem.newBuilder().setKey("order").setValue(ByteString.copyFromUtf8("{}")))
                        .build());
                stub.getState(GetStateRequest.newBuilder()
                        .setStoreName(store)
                        .setKey("order")
                        .build());
            }
            stub.invokeService(InvokeServiceRequest.newBuilder()
                    .setId(callee)
                    .setMessage(InvokeRequest.newBuilder()
                            .setMethod("orders")
                            .setHttpExtension(HTTPExtension.newBuilder().setVerb(HTTPExtension.Verb.GET)))
                    .build());
            stub.getMetadata(GetMetadataRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }
}
