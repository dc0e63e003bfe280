package dev.inlay.testkit.internal.controlplane;

import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.protocol.placement.v1.PlacementTable;
import dev.inlay.protocol.placement.v1.PlacementTables;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Dapr's placement service in the process of the test, on a loopback port without TLS. It gives each instance the actors of all
 * types that this instance hosts, as if there were no other one, unless it is {@link #shared}. Thread-safe.
 */
public final class FakePlacement extends PlacementGrpc.PlacementImplBase implements AutoCloseable {

    private static final int REPLICATION_FACTOR = 100;

    private final Server server;

    /** By actor type. Open when an instance has its actors. */
    private final Map<String, CountDownLatch> placed = new ConcurrentHashMap<>();

    /** Guards itself and the state of its elements. */
    private final List<Instance> instances = new ArrayList<>();

    private final boolean isShared;

    /** Starts a placement service whose instances know each other. No two of them may host the same type. */
    public static FakePlacement shared() {
        return new FakePlacement(true);
    }

    /** Starts a placement service. */
    public FakePlacement() {
        this(false);
    }

    private FakePlacement(boolean isShared) {
        this.isShared = isShared;
        try {
            this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .directExecutor()
                    // By default, gRPC disconnects an idle runtime for its pings.
                    .permitKeepAliveTime(1, TimeUnit.SECONDS)
                    .addService(this)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Host and port. */
    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    /**
     * Blocks until an instance hosts an actor type.
     *
     * @throws IllegalStateException if none does within the limit
     */
    public void awaitHost(String actorType, Duration limit) {
        try {
            if (!latch(actorType).await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("no instance hosts the actor type " + actorType);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private CountDownLatch latch(String actorType) {
        return placed.computeIfAbsent(actorType, first -> new CountDownLatch(1));
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    @Override
    public StreamObserver<Host> reportDaprStatus(StreamObserver<PlacementOrder> instance) {
        Instance connected = new Instance(instance);
        synchronized (instances) {
            instances.add(connected);
        }
        return connected;
    }

    /** A connected instance. Its types change in rounds: lock, update, unlock. */
    private final class Instance implements StreamObserver<Host> {

        private final StreamObserver<PlacementOrder> orders;
        private Host reported = Host.getDefaultInstance();
        private List<Host> current = List.of();
        private boolean isChanging;
        private long version;

        Instance(StreamObserver<PlacementOrder> orders) {
            this.orders = orders;
        }

        @Override
        public void onNext(Host message) {
            synchronized (instances) {
                if (instances.contains(this)) {
                    handle(message);
                }
            }
        }

        private List<Instance> known() {
            return isShared ? instances : List.of(this);
        }

        private List<Host> hosts() {
            return known().stream().map(instance -> instance.reported).toList();
        }

        private void handle(Host message) {
            switch (message.getOperation()) {
                case REPORT -> {
                    reported = message;
                    known().forEach(Instance::beginRound);
                }
                case LOCK -> {
                    current = hosts();
                    send("update", tables(current));
                }
                case UPDATE -> send("unlock", PlacementTables.getDefaultInstance());
                case UNLOCK -> {
                    isChanging = false;
                    current.forEach(host ->
                            host.getEntitiesList().forEach(type -> latch(type).countDown()));
                    if (!hosts().equals(current)) {
                        beginRound();
                    }
                }
                case UNKNOWN, UNRECOGNIZED -> throw new IllegalArgumentException("unknown operation in " + message);
            }
        }

        private void beginRound() {
            if (!isChanging && !reported.equals(Host.getDefaultInstance())) {
                isChanging = true;
                version++;
                send("lock", PlacementTables.getDefaultInstance());
            }
        }

        private PlacementTables tables(List<Host> hosts) {
            PlacementTables.Builder tables = PlacementTables.newBuilder()
                    .setVersion(Long.toString(version))
                    .setReplicationFactor(REPLICATION_FACTOR);
            for (Host host : hosts) {
                PlacementTable table = PlacementTable.newBuilder()
                        .putLoadMap(host.getName(), host)
                        .build();
                host.getEntitiesList().forEach(type -> tables.putEntries(type, table));
            }
            return tables.build();
        }

        private void send(String operation, PlacementTables tables) {
            orders.onNext(PlacementOrder.newBuilder()
                    .setOperation(operation)
                    .setVersion(version)
                    .setTables(tables)
                    .build());
        }

        @Override
        public void onError(Throwable disconnected) {
            disconnect();
        }

        private void disconnect() {
            synchronized (instances) {
                instances.remove(this);
            }
        }

        @Override
        public void onCompleted() {
            disconnect();
            orders.onCompleted();
        }
    }
}
