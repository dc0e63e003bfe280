package dev.inlay.benchmarks.event;

import dev.inlay.RuntimeOptions;
import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Entrant;
import dev.inlay.benchmarks.load.SidecarEntrant;
import dev.inlay.benchmarks.rig.Callbacks;
import dev.inlay.benchmarks.rig.Embedded;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/** Compares events from the publisher to a subscriber in the same process. A call ends when its event has arrived. */
public final class EventBenchmark {

    static final String REDIS = "event, 1 KiB, Redis";
    static final String KAFKA = "event, 1 KiB, Kafka";

    private static final String METHOD = "arrived";

    private EventBenchmark() {}

    public static void onRedis(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(REDIS)) {
            Redis redis = rig.own(new Redis());
            Comparison comparison =
                    start(rig, rows, LettuceEvents.class, Integer.toString(redis.port()), Manifests.pubsub(redis));
            comparison.measure(REDIS);
            comparison.measureMemory("memory after these events");
        }
    }

    public static void onKafka(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(KAFKA)) {
            KafkaServer kafka = rig.own(KafkaServer.start(rig.newFolder("kafka")));
            start(rig, rows, KafkaEvents.class, kafka.address(), Manifests.pubsub(kafka))
                    .measure(KAFKA);
        }
    }

    private static Comparison start(Rig rig, Consumer<Row> rows, Class<?> raw, String address, String manifest) {
        Comparison comparison = new Comparison(rig, rows);
        comparison.add(Contender.RAW, (its, contender) -> new Driver(its, raw, List.of(), address));
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> new Driver(
                        its, OnInlay.class, List.of(), its.manifests(manifest).toString(), contender.label()));
        comparison.addSidecars((its, contender) ->
                sidecar(its, contender.label(), its.settings().program(contender), manifest));
        return comparison;
    }

    /** Each contender has a topic of its own, or it would receive the events of the others. */
    private static String subscriptions(String topic) {
        return Callbacks.subscriptions(List.of(topic), "/" + METHOD);
    }

    private static Entrant sidecar(Rig rig, String name, Path program, String manifest) throws IOException {
        PendingEvents events = new PendingEvents();
        HttpApplication application = rig.own(new HttpApplication(
                0,
                routes -> routes.get("/dapr/subscribe", HttpApplication.json(subscriptions(name)))
                        .post("/" + METHOD, HttpApplication.json((request, event) -> {
                            events.arrived(event);
                            return Mono.just(new byte[0]);
                        }))));
        Daprd sidecar =
                rig.sidecar(program, Daprd.withAppId(name).resource(manifest).appPort(application.port()));
        HttpApiClient api = new HttpApiClient(sidecar.httpPort());
        String path = "/v1.0/publish/" + Manifests.PUBSUB + "/" + name;
        return new SidecarEntrant(rig, events.roundTrips(event -> api.post(path, event)), sidecar);
    }

    /** The driver with the embedded runtime. The arguments are the folder with the manifest and its name. */
    static final class OnInlay {

        private OnInlay() {}

        public static void main(String[] arguments) {
            PendingEvents events = new PendingEvents();
            String name = arguments[1];
            ManagedRuntime runtime = Embedded.start(name, arguments[0]);
            Embedded.serve(runtime, request -> switch (request.method()) {
                case "dapr/subscribe" -> Mono.just(Embedded.response(200, Payloads.utf8(subscriptions(name))));
                case METHOD ->
                    request.body().toBytes(RuntimeOptions.DEFAULT_MAX_BODY_SIZE).map(event -> {
                        events.arrived(event);
                        return Embedded.response(200, new byte[0]);
                    });
                default -> Mono.just(Embedded.response(404, new byte[0]));
            });
            PublishClient client = runtime.client(PublishClient.class);
            PublishOptions json = PublishOptions.DEFAULT.withContentType("application/json");
            Driver.serve(arguments, events.roundTrips(event -> client.publish(Manifests.PUBSUB, name, event, json)));
        }
    }
}
