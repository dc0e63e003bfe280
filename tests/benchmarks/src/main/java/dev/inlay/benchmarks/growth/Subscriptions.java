package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Callbacks;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** Starts a sidecar whose application has many topics, and measures from its question for them until an event of each has arrived. */
final class Subscriptions implements Trial {

    private final Rig rig;
    private final Path program;

    Subscriptions(Rig rig, Path program) {
        this.rig = rig;
        this.program = program;
    }

    /** Subscriptions begin once in a process, so each run is cold. */
    @Override
    public void warmUp(int size) {}

    @Override
    public List<Double> run(int size) throws IOException {
        List<String> topics =
                IntStream.range(0, size).mapToObj(number -> "topic" + number).toList();
        Arrivals events = new Arrivals(size);
        CompletableFuture<Long> asked = new CompletableFuture<>();
        Mono<Long> received =
                events.all().then(Mono.fromSupplier(System::nanoTime)).cache();
        received.onErrorComplete().subscribe();
        Redis redis = rig.own(new Redis());
        rig.own(new Streams(redis)).add(topics, 1);
        HttpApplication application = rig.own(new HttpApplication(
                0,
                routes -> routes.get("/dapr/subscribe", HttpApplication.json((request, body) -> {
                            asked.complete(System.nanoTime());
                            return Mono.just(Payloads.utf8(Callbacks.subscriptions(topics, "/events")));
                        }))
                        .post("/events", HttpApplication.json((request, event) -> events.add(Streams.id(event))))));
        // Each subscription of daprd occupies a connection of its pool.
        String broker = Manifests.pubsub(redis, 2 * size);
        try (Daprd sidecar = rig.sidecar(
                program, Daprd.withAppId("subscriber").resource(broker).appPort(application.port()))) {
            long end = Objects.requireNonNull(received.block(Measurements.LIMIT));
            return List.of((end - asked.join()) / 1e3 / size, Measurements.mebibytes(sidecar));
        }
    }
}
