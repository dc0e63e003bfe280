package dev.inlay.benchmarks.invoke;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.load.SidecarEntrant;
import dev.inlay.benchmarks.rig.GrpcApiClient;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.servlet.OrderController;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compares calls to another application: direct, between embedded runtimes, and through two sidecars. */
public final class InvokeBenchmark {

    static final String SMALL = "invoke, 1 KiB";
    static final String LARGE = "invoke, 64 KiB";
    static final String GRPC = "invoke, 1 KiB, gRPC API";
    static final String SERVLET = "invoke, 1 KiB, Spring MVC";
    static final String SECURE = "invoke, 1 KiB, Spring MVC, mTLS and tracing";

    private static final String SPANS = "/api/v2/spans";

    private final Rig rig;
    private final Comparison comparison;

    private InvokeBenchmark(Rig rig, Consumer<Row> rows) {
        this.rig = rig;
        this.comparison = new Comparison(rig, rows);
    }

    /** With an application that does nearly nothing, so that the cost of the call shows. */
    public static void onNetty(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(SMALL, LARGE, GRPC)) {
            new InvokeBenchmark(rig, rows).onNetty();
        }
    }

    /** With a servlet application. */
    public static void onTomcat(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(SERVLET)) {
            new InvokeBenchmark(rig, rows).onTomcat();
        }
    }

    /** With a servlet application, mutual TLS between the runtimes, and every call traced. */
    public static void withMtlsAndTracing(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(SECURE)) {
            new InvokeBenchmark(rig, rows).withMtlsAndTracing();
        }
    }

    private void onNetty() {
        comparison.add(Contender.RAW, (its, contender) -> {
            String port = Integer.toString(FreePorts.find());
            return new Driver(its, Callers.Direct.class, List.of(its.java(Orders.OnNetty.class, port)), port);
        });
        comparison.add(Contender.EMBEDDED, (its, contender) -> {
            String configuration = Files.writeString(
                            its.newFolder("embedded").resolve("config.yaml"), configuration(null))
                    .toString();
            ChildProcess orders = its.java(Orders.OnInlay.class, configuration);
            orders.awaitReady(() -> orders.lines().contains(Orders.OnInlay.READY));
            return new Driver(its, Callers.OnInlay.class, List.of(orders), configuration);
        });
        addSidecars(rig.own(Orders.OnNetty.start(0)).port(), null, sidecar -> sidecar);
        comparison.measureEarlyAndSteady(SMALL);
        comparison.measure(LARGE, GRPC);
        comparison.measureMemory("memory after these calls");
    }

    private void onTomcat() throws IOException {
        int port = FreePorts.find();
        ChildProcess plain = servlet(rig, port, null, List.of("--inlay.enabled=false"));
        comparison.add(
                Contender.RAW,
                (its, contender) -> new Driver(its, Callers.Direct.class, List.of(plain), Integer.toString(port)));
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> withStarter(
                        its,
                        null,
                        "--inlay.name-resolution.type=sqlite",
                        "--inlay.name-resolution.configuration.connectionString=" + names()));
        addSidecars(port, null, sidecar -> sidecar);
        comparison.measureFirstMinuteAndSteady(SERVLET);
    }

    private void withMtlsAndTracing() throws IOException {
        HttpApplication collector = rig.own(new HttpApplication(
                0,
                routes -> routes.post(
                        SPANS,
                        (request, response) ->
                                request.receive().then(response.status(202).send()))));
        String zipkin = "http://127.0.0.1:" + collector.port() + SPANS;
        // The members of a cluster always use mutual TLS.
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> withStarter(
                        its,
                        zipkin,
                        "--inlay.cluster.store=redis",
                        "--inlay.cluster.metadata.redisHost=127.0.0.1:"
                                + its.own(new Redis()).port()));
        if (!rig.settings().sidecars().isEmpty()) {
            int port = FreePorts.find();
            servlet(rig, port, zipkin, List.of("--inlay.enabled=false"));
            addSidecars(port, zipkin, withSentry());
        }
        comparison.measure(SECURE);
    }

    private UnaryOperator<Daprd.Builder> withSentry() throws IOException {
        int port = FreePorts.find();
        Path credentials = rig.newFolder("credentials");
        Path configuration = Files.writeString(
                rig.newFolder("sentry").resolve("sentry.yaml"),
                "{apiVersion: dapr.io/v1alpha1, kind: Configuration, metadata: {name: sentry}}");
        rig.controlPlane(
                "sentry",
                port,
                "--issuer-credentials=" + credentials,
                "--config=" + configuration,
                "--trust-domain=localhost");
        String anchors = Files.readString(credentials.resolve("ca.crt"));
        return sidecar -> sidecar.flag("--enable-mtls")
                .flag("--sentry-address=127.0.0.1:" + port)
                .environment("DAPR_TRUST_ANCHORS", anchors)
                .environment("NAMESPACE", "default");
    }

    private static ChildProcess servlet(Rig rig, int port, @Nullable String zipkin, List<String> others)
            throws IOException {
        List<String> properties = new ArrayList<>(others);
        properties.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port));
        ChildProcess application =
                rig.java(OrderController.class, SpringApplications.arguments(Orders.APP_ID, zipkin, properties));
        HttpApiClient client = new HttpApiClient(port);
        HttpApiClient.awaitSuccess(() -> client.post(Orders.PATH, Payloads.order(Payloads.SMALL)), application);
        return application;
    }

    private static Driver withStarter(Rig rig, @Nullable String zipkin, String... properties) throws IOException {
        return new Driver(
                rig,
                Callers.WithStarter.class,
                List.of(servlet(rig, FreePorts.find(), zipkin, List.of(properties))),
                SpringApplications.arguments("caller", zipkin, List.of(properties)));
    }

    private void addSidecars(int appPort, @Nullable String zipkin, UnaryOperator<Daprd.Builder> settings) {
        comparison.addSidecars((its, contender) -> {
            Path program = its.settings().program(contender);
            String configuration = configuration(zipkin);
            Daprd callee = its.sidecar(
                    program,
                    settings.apply(Daprd.withAppId(Orders.APP_ID)
                            .configuration(configuration)
                            .appPort(appPort)));
            Daprd caller = its.sidecar(
                    program, settings.apply(Daprd.withAppId("caller").configuration(configuration)));
            return new SidecarEntrant(its, operations(its, caller), caller, callee);
        });
    }

    private static Map<String, Operation> operations(Rig rig, Daprd sidecar) {
        HttpApiClient http = new HttpApiClient(sidecar.httpPort());
        GrpcApiClient grpc = rig.own(new GrpcApiClient(sidecar.grpcPort()));
        String path = "/v1.0/invoke/" + Orders.APP_ID + "/method" + Orders.PATH;
        byte[] small = Payloads.order(Payloads.SMALL);
        Map<String, Operation> operations = new HashMap<>(Callers.operations(order -> http.post(path, order)));
        operations.put(GRPC, () -> grpc.post(Orders.APP_ID, Orders.METHOD, small));
        return operations;
    }

    private String configuration(@Nullable String zipkin) throws IOException {
        return Manifests.configuration(names(), zipkin);
    }

    private Path names() throws IOException {
        return rig.newFolder("names").resolve("names.db");
    }
}
