package dev.inlay.benchmarks.state;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.load.SidecarEntrant;
import dev.inlay.benchmarks.rig.Embedded;
import dev.inlay.benchmarks.rig.GrpcApiClient;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Compares reads and writes of random keys: with the server's client, with the embedded runtime, and through a sidecar. */
public final class StateBenchmark {

    public static final String REDIS = "Redis";
    public static final String POSTGRES = "PostgreSQL";

    private static final List<String> KEYS =
            IntStream.range(0, 10_000).mapToObj(number -> "order-" + number).toList();

    /** Large values have fewer keys, which keeps the server small. */
    private static final List<String> LARGE_KEYS =
            IntStream.range(0, 500).mapToObj(number -> "large-" + number).toList();

    /** Bytes are saved as they are, so only this value shows the cost of the check that a value comes back whole. */
    private static final Order ORDER = new Order(
            "4711",
            Instant.parse("2027-01-09T10:15:30Z"),
            Collections.nCopies(10, new Line("green tea", 2, new BigDecimal("3.50"))));

    private StateBenchmark() {}

    record Order(String id, Instant placed, List<Line> lines) {}

    record Line(String product, int quantity, BigDecimal price) {}

    private record Works(String save, String get, String saveLarge, String saveByGrpc, String saveRecord) {

        static Works on(String server) {
            return new Works(
                    "save, 1 KiB, " + server,
                    "get, 1 KiB, " + server,
                    "save, 64 KiB, " + server,
                    "save, 1 KiB, " + server + ", gRPC API",
                    "save, a record, " + server);
        }
    }

    public static void onRedis(Rig rig, Consumer<Row> rows) throws IOException {
        Works works = Works.on(REDIS);
        if (rig.settings()
                .includes(works.save(), works.get(), works.saveLarge(), works.saveByGrpc(), works.saveRecord())) {
            Redis redis = rig.own(new Redis());
            Comparison comparison = start(rig, rows, REDIS, redis.port(), Manifests.store(redis));
            comparison.measure(works.save(), works.get(), works.saveLarge(), works.saveByGrpc(), works.saveRecord());
            comparison.measureMemory("memory after these calls");
        }
    }

    public static void onPostgres(Rig rig, Consumer<Row> rows) throws IOException {
        Works works = Works.on(POSTGRES);
        if (rig.settings().includes(works.save(), works.get())) {
            Postgres postgres = rig.own(new Postgres());
            Comparison comparison = start(rig, rows, POSTGRES, postgres.port(), Manifests.store(postgres));
            comparison.measureWithLatency(works.save());
            comparison.measure(works.get());
        }
    }

    private static Comparison start(Rig rig, Consumer<Row> rows, String server, int port, String manifest) {
        Comparison comparison = new Comparison(rig, rows);
        comparison.add(
                Contender.RAW,
                (its, contender) -> new Driver(its, Raw.class, List.of(), server, Integer.toString(port)));
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> new Driver(
                        its,
                        OnInlay.class,
                        List.of(),
                        server,
                        its.manifests(manifest).toString()));
        comparison.addSidecars((its, contender) -> {
            Daprd sidecar = its.sidecar(
                    its.settings().program(contender),
                    Daprd.withAppId(contender.label()).resource(manifest));
            GrpcApiClient grpc = its.own(new GrpcApiClient(sidecar.grpcPort()));
            byte[] value = Payloads.order(Payloads.SMALL);
            Map<String, Operation> operations =
                    new HashMap<>(fill(server, new SidecarState(new HttpApiClient(sidecar.httpPort()))));
            operations.put(Works.on(server).saveByGrpc(), () -> grpc.save(Manifests.STORE, any(KEYS), value));
            return new SidecarEntrant(its, operations, sidecar);
        });
        return comparison;
    }

    /** Saves all keys, and returns the works on them. */
    private static Map<String, Operation> fill(String server, Store store) {
        byte[] small = Payloads.order(Payloads.SMALL);
        byte[] large = Payloads.order(Payloads.LARGE);
        Flux.fromIterable(KEYS)
                .flatMap(key -> store.save(key, small), Manifests.CONNECTIONS)
                .blockLast(Duration.ofMinutes(2));
        Works works = Works.on(server);
        return Map.of(
                works.save(), () -> store.save(any(KEYS), small),
                works.saveRecord(), () -> store.saveValue(any(KEYS), ORDER),
                works.get(), () -> store.get(any(KEYS)).single(),
                works.saveLarge(), () -> store.save(any(LARGE_KEYS), large));
    }

    private static String any(List<String> keys) {
        return keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
    }

    /** The driver with the server's client. The arguments are the server's name and port. */
    static final class Raw {

        private Raw() {}

        public static void main(String[] arguments) {
            Driver.serve(arguments, fill(arguments[0], Store.raw(arguments[0], Integer.parseInt(arguments[1]))));
        }
    }

    /** The driver with the embedded runtime. The arguments are the server's name and the folder with the manifest. */
    record OnInlay(StateClient client) implements Store {

        public static void main(String[] arguments) {
            Driver.serve(
                    arguments,
                    fill(
                            arguments[0],
                            new OnInlay(Embedded.start("embedded", arguments[1]).state())));
        }

        @Override
        public Mono<?> get(String key) {
            return client.get(key, byte[].class);
        }

        @Override
        public Mono<?> save(String key, byte[] value) {
            return client.save(key, value);
        }

        @Override
        public Mono<?> saveValue(String key, Object value) {
            return client.save(key, value);
        }
    }
}
