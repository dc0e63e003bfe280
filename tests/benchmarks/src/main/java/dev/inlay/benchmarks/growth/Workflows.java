package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.workflow.WorkflowCaller;
import dev.inlay.benchmarks.workflow.WorkflowDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import reactor.core.publisher.Mono;

/** Runs a workflow with many steps and one with a wide fan-out. Then it starts many workflows that sleep, and wakes them. */
final class Workflows implements Trial {

    /** Four JVMs take part, for whose compilers one run at the usual size is not enough. */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    /** Work that takes less is repeated, because a single short run is mostly noise. */
    private static final Duration SHORTEST_MEASUREMENT = Duration.ofSeconds(2);

    private final Rig rig;
    private final WorkflowDeployment deployment;
    private final WorkflowCaller caller;

    private Workflows(Rig rig, WorkflowDeployment deployment) {
        this.rig = rig;
        this.deployment = deployment;
        this.caller = deployment.newCaller();
    }

    static Workflows start(Rig rig, Path program) throws IOException {
        return new Workflows(rig, WorkflowDeployment.start(rig, program, Manifests.store(rig.own(new Redis()))));
    }

    static Workflows startFast(Rig rig, Path program) throws IOException {
        return new Workflows(rig, WorkflowDeployment.startFast(rig, program, Manifests.store(rig.own(new Redis()))));
    }

    @Override
    public void warmUp(int size) throws IOException {
        Duration limit = rig.settings().warmUpLimit();
        deployment.sequences().run(limit.compareTo(WARM_UP) < 0 ? limit : WARM_UP);
        run(size);
    }

    @Override
    public List<Double> run(int size) {
        double step = repeatedMicrosEach(size, caller.sequence(size));
        double branch = repeatedMicrosEach(size, caller.fanOut(size));
        AtomicReferenceArray<String> ids = new AtomicReferenceArray<>(size);
        Mono<Void> start =
                Measurements.forEach(rig, size, number -> caller.startSleeper().doOnNext(id -> ids.set(number, id)));
        Mono<Void> wake = Measurements.forEach(rig, size, number -> caller.wake(ids.get(number), number));
        double sleeper = repeatedMicrosEach(size, start.then(wake));
        return List.of(step, branch, sleeper);
    }

    private static double repeatedMicrosEach(int items, Mono<?> work) {
        double sum = 0;
        int runs = 0;
        while (sum * items < SHORTEST_MEASUREMENT.toNanos() / 1e3) {
            sum += Measurements.microsEach(items, work);
            runs++;
        }
        return sum / runs;
    }
}
