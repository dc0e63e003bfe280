package dev.inlay.benchmarks.actor;

import dev.inlay.actor.ActorClient;
import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Entrant;
import dev.inlay.benchmarks.load.FullyCharged;
import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.load.SidecarEntrant;
import dev.inlay.benchmarks.rig.Callbacks;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.state.StateBenchmark;
import dev.inlay.benchmarks.state.Store;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Compares calls of an actor that saves its state with the write alone. The caller is in the application that hosts the actors. */
public final class ActorBenchmark {

    private static final String CLUSTER = work("cluster on PostgreSQL");

    private static final List<String> IDS =
            IntStream.range(0, 1000).mapToObj(number -> "cart-" + number).toList();
    private static final AtomicInteger CALLS = new AtomicInteger();
    private static final String ITEM = "{\"name\":\"green tea\",\"price\":350}";
    private static final byte[] CART =
            Payloads.utf8("{\"items\":[" + String.join(",", Collections.nCopies(CartActor.MAX_ITEMS, ITEM)) + "]}");

    private ActorBenchmark() {}

    public static void onRedis(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(work(StateBenchmark.REDIS))) {
            Redis redis = rig.own(new Redis());
            Comparison comparison = start(rig, rows, StateBenchmark.REDIS, redis.port(), Manifests.store(redis));
            comparison.measure(work(StateBenchmark.REDIS));
            comparison.measureMemory("memory after these calls");
        }
    }

    public static void onPostgres(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(work(StateBenchmark.POSTGRES))) {
            Postgres postgres = rig.own(new Postgres());
            start(rig, rows, StateBenchmark.POSTGRES, postgres.port(), Manifests.store(postgres))
                    .measureWithLatency(work(StateBenchmark.POSTGRES));
        }
    }

    /** Compares one instance with three, which host two thirds of the actors in another instance than the caller. */
    public static void inCluster(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(CLUSTER)) {
            Postgres postgres = rig.own(new Postgres());
            Comparison comparison = new Comparison(rig, rows);
            comparison.add(Contender.EMBEDDED, "one instance", (its, contender) -> cluster(its, postgres, 1));
            comparison.add(Contender.EMBEDDED, "three instances", (its, contender) -> cluster(its, postgres, 3));
            comparison.measureFirstMinuteAndSteady(CLUSTER);
        }
    }

    /** The calls come from the instance that has joined last. The CPU time is that of all instances. */
    private static Entrant cluster(Rig rig, Postgres postgres, int instances) throws IOException {
        String[] arguments = SpringApplications.arguments("carts", null, SpringApplications.newCluster(postgres));
        List<ChildProcess> others = new ArrayList<>();
        while (others.size() < instances - 1) {
            others.add(new Driver(rig, WithStarter.class, List.of(), arguments).process());
        }
        return new FullyCharged(new Driver(rig, WithStarter.class, others, arguments));
    }

    private static String work(String server) {
        return "actor call that saves, " + server;
    }

    private static Comparison start(Rig rig, Consumer<Row> rows, String server, int port, String manifest) {
        Comparison comparison = new Comparison(rig, rows);
        comparison.add(
                Contender.RAW,
                (its, contender) -> new Driver(its, Raw.class, List.of(), server, Integer.toString(port)));
        comparison.add(Contender.EMBEDDED, (its, contender) -> {
            List<String> properties = List.of("--inlay.resources-paths=" + its.manifests(manifest));
            return new Driver(
                    its,
                    WithStarter.class,
                    List.of(),
                    SpringApplications.arguments(contender.label(), null, properties));
        });
        comparison.addSidecars((its, contender) -> sidecar(its, contender, work(server), manifest));
        return comparison;
    }

    /** The application does what Dapr's SDKs do: it has the state in memory, and saves it before it responds. */
    private static Entrant sidecar(Rig rig, Contender contender, String work, String manifest) throws IOException {
        String actors = "/v1.0/actors/" + CartActor.TYPE + "/";
        byte[] start = Payloads.utf8("[{\"operation\":\"upsert\",\"request\":{\"key\":\"cart\",\"value\":");
        byte[] end = Payloads.utf8("}}]");
        CompletableFuture<HttpApiClient> api = new CompletableFuture<>();
        HttpApplication application = rig.own(new HttpApplication(
                0,
                routes -> Callbacks.hostActors(routes, List.of(CartActor.TYPE))
                        .put(
                                "/actors/{type}/{id}/method/add",
                                HttpApplication.json((request, item) -> api.join()
                                        .post(actors + request.param("id") + "/state", start, CART, end)
                                        .thenReturn(CART)))));
        Daprd sidecar = rig.sidecar(
                rig.settings().program(contender),
                Daprd.withAppId(contender.label())
                        .resource(manifest)
                        .appPort(application.port())
                        .flag("--placement-host-address=" + rig.placement()));
        api.complete(new HttpApiClient(sidecar.httpPort()));
        HttpApiClient caller = new HttpApiClient(sidecar.httpPort());
        byte[] item = Payloads.utf8(ITEM);
        return new SidecarEntrant(
                rig, Map.of(work, () -> caller.post(actors + nextId() + "/method/add", item)), sidecar);
    }

    private static String nextId() {
        return IDS.get(Math.floorMod(CALLS.getAndIncrement(), IDS.size()));
    }

    private static void serve(String[] arguments, Operation operation) {
        Driver.serve(
                arguments,
                Map.of(
                        work(StateBenchmark.REDIS),
                        operation,
                        work(StateBenchmark.POSTGRES),
                        operation,
                        CLUSTER,
                        operation));
    }

    /** The driver that only writes a cart that is JSON already. The arguments are the server's name and port. */
    static final class Raw {

        private Raw() {}

        public static void main(String[] arguments) {
            Store store = Store.raw(arguments[0], Integer.parseInt(arguments[1]));
            serve(arguments, () -> store.save(nextId(), CART));
        }
    }

    /** The driver with the starter. The arguments are its properties. */
    @EnableAutoConfiguration
    static class WithStarter {

        public static void main(String[] arguments) {
            SpringApplication application = new SpringApplication(WithStarter.class);
            application.setWebApplicationType(WebApplicationType.NONE);
            ActorClient actors = application.run(arguments).getBean(ActorClient.class);
            // A call that leaves the state as it is would not save it.
            serve(
                    arguments,
                    () -> actors.proxy(CartActor.Proxy.class, nextId())
                            .add(new CartActor.Item(
                                    "green tea", ThreadLocalRandom.current().nextInt(100, 1000))));
        }
    }
}
