package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Rig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Activates actors on a host, which then leaves and deactivates them. Meanwhile another host calls actors of a type that both have, so
 * half of those move to it.
 */
final class IdleActors implements Trial {

    private static final String IDLE = "Idle";
    private static final String BUSY = "Busy";
    private static final int WARM_UP_CALLS = 2000;

    /** Calls that are on their way to a host may fail when it ends. */
    private static final Retry RETRY = Retry.fixedDelay(1000, Duration.ofMillis(10));

    private final Rig rig;
    private final ActorHosts hosts;
    private final ActorHosts.Host staying;

    IdleActors(Rig rig, Path program) throws IOException {
        this.rig = rig;
        // So that the end of the process does not cut the deactivations short.
        this.hosts = new ActorHosts(rig, program, "--dapr-graceful-shutdown-seconds=" + Measurements.LIMIT.toSeconds());
        this.staying = hosts.start(List.of(BUSY), routes -> {});
    }

    /** Each run starts a host, and warms it up. */
    @Override
    public void warmUp(int size) {}

    @Override
    public List<Double> run(int size) throws IOException {
        Arrivals deactivations = new Arrivals(size);
        ActorHosts.Host leaving = hosts.start(
                List.of(IDLE, BUSY),
                routes -> routes.delete(
                        "/actors/" + IDLE + "/{id}",
                        HttpApplication.json((request, body) -> deactivations.add(request.param("id")))));
        callBusyActors(WARM_UP_CALLS).block(Measurements.LIMIT);
        double firstCall = Measurements.microsEach(
                size, Measurements.forEach(rig, size, id -> leaving.call(IDLE, Integer.toString(id))));
        double memory = Measurements.mebibytes(leaving.sidecar());

        leaving.sidecar().process().handle().destroy();
        double call = Measurements.microsEach(size / 5, callBusyActors(size / 5));
        deactivations.all().block(Measurements.LIMIT);
        leaving.sidecar().close();
        return List.of(firstCall, memory, call);
    }

    private Mono<Void> callBusyActors(int count) {
        return Measurements.forEach(
                rig, count, id -> staying.call(BUSY, Integer.toString(id)).retryWhen(RETRY));
    }
}
