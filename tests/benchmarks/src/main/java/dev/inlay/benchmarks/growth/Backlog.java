package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Callbacks;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Lets a subscriber find many events in the broker. They appear at once, so that a process that is warm can be measured. */
final class Backlog implements Trial {

    private static final List<String> TOPICS = List.of("orders");

    private final Streams streams;
    private final Daprd sidecar;
    private volatile Arrivals events = new Arrivals(0);

    Backlog(Rig rig, Path program) throws IOException {
        Redis redis = rig.own(new Redis());
        HttpApplication application = rig.own(new HttpApplication(
                0,
                routes -> routes.get(
                                "/dapr/subscribe", HttpApplication.json(Callbacks.subscriptions(TOPICS, "/events")))
                        .post("/events", HttpApplication.json((request, event) -> events.add(Streams.id(event))))));
        streams = rig.own(new Streams(redis));
        sidecar = rig.sidecar(
                program,
                Daprd.withAppId("subscriber").resource(Manifests.pubsub(redis)).appPort(application.port()));
    }

    @Override
    public List<Double> run(int size) {
        events = new Arrivals(size);
        streams.add(TOPICS, size);
        return List.of(Measurements.microsEach(size, events.all()), Measurements.mebibytes(sidecar));
    }
}
