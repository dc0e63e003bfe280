package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import reactor.core.publisher.Mono;

/** Creates a reminder for each of many actors, and then moves all of them to the same time. */
final class Reminders implements Trial {

    private static final String TYPE = "Reminded";

    private final Rig rig;
    private final ActorHosts.Host host;
    private volatile Arrivals deliveries = new Arrivals(0);

    Reminders(Rig rig, Path program) throws IOException {
        this.rig = rig;
        int port = FreePorts.find();
        rig.controlPlane("scheduler", port, "--id=benchmark", "--etcd-data-dir=" + rig.newFolder("jobs"));
        this.host = new ActorHosts(rig, program, "--scheduler-host-address=127.0.0.1:" + port)
                .start(
                        List.of(TYPE),
                        routes -> routes.put(
                                "/actors/{type}/{id}/method/remind/{name}",
                                HttpApplication.json((request, body) -> deliveries.add(request.param("id")))));
    }

    @Override
    public List<Double> run(int size) {
        deliveries = new Arrivals(size);
        double creation = Measurements.microsEach(size, create(size, "24h"));
        // Whole seconds, which is all that daprd passes on.
        Instant due = Instant.now()
                .plus((long) (1.2 * creation * size), ChronoUnit.MICROS)
                .plusSeconds(1)
                .truncatedTo(ChronoUnit.SECONDS);
        create(size, due.toString()).then(deliveries.all()).block(Measurements.LIMIT);
        double delivery = Duration.between(due, Instant.now()).toNanos() / 1e3 / size;
        return List.of(creation, delivery, Measurements.mebibytes(host.sidecar()));
    }

    private Mono<Void> create(int count, String dueTime) {
        byte[] reminder = Payloads.utf8("{\"dueTime\":\"" + dueTime + "\"}");
        return Measurements.forEach(
                rig, count, id -> host.api().post("/v1.0/actors/" + TYPE + "/" + id + "/reminders/due", reminder));
    }
}
