package dev.inlay.internal.network.placement;

import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.protocol.placement.v1.PlacementTable;
import dev.inlay.protocol.placement.v1.PlacementTables;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A placement service that sends what a test says. */
final class ScriptedPlacementService extends PlacementGrpc.PlacementImplBase implements AutoCloseable {

    private final BlockingQueue<Host> received = new LinkedBlockingQueue<>();
    private final BlockingQueue<StreamObserver<PlacementOrder>> streams = new LinkedBlockingQueue<>();
    private final Server server;

    ScriptedPlacementService() throws IOException {
        server = NettyServerBuilder.forPort(0).addService(this).build().start();
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    @Override
    public StreamObserver<Host> reportDaprStatus(StreamObserver<PlacementOrder> orders) {
        streams.add(orders);
        return new StreamObserver<>() {
            @Override
            public void onNext(Host message) {
                received.add(message);
            }

            @Override
            public void onError(Throwable cancelled) {}

            @Override
            public void onCompleted() {}
        };
    }

    /** The next stream that a client opens. */
    StreamObserver<PlacementOrder> stream() throws InterruptedException {
        return Objects.requireNonNull(streams.poll(20, TimeUnit.SECONDS), "no stream within 20 s");
    }

    /** The next message of the client. */
    Host message() throws InterruptedException {
        return Objects.requireNonNull(received.poll(20, TimeUnit.SECONDS), "no message within 20 s");
    }

    boolean hasMessage() {
        return !received.isEmpty();
    }

    static PlacementOrder order(String operation, long version) {
        return PlacementOrder.newBuilder()
                .setOperation(operation)
                .setVersion(version)
                .build();
    }

    /** @param hosts the names of the hosts of each type */
    static PlacementOrder update(long version, Map<String, List<String>> hosts) {
        PlacementTables.Builder tables = PlacementTables.newBuilder().setReplicationFactor(100);
        hosts.forEach((type, names) -> {
            PlacementTable.Builder table = PlacementTable.newBuilder();
            names.forEach(name -> table.putLoadMap(
                    name, Host.newBuilder().setName(name).setId("app").build()));
            tables.putEntries(type, table.build());
        });
        return order("update", version).toBuilder().setTables(tables).build();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
