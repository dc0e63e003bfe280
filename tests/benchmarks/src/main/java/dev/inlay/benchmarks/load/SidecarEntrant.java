package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.ChildProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sidecars under load from this JVM, which is the same for daprd and Inlay's. */
public final class SidecarEntrant implements Entrant {

    private final LoadGenerator generator;
    private final Map<String, Operation> operations;
    private final List<Daprd> sidecars;

    /** @param operations by the name of their work */
    public SidecarEntrant(Rig rig, Map<String, Operation> operations, Daprd... sidecars) {
        this.generator = new LoadGenerator(rig.settings().concurrency());
        this.operations = operations;
        this.sidecars = List.of(sidecars);
    }

    @Override
    public @Nullable Load load(String work) {
        Operation operation = operations.get(work);
        if (operation == null) {
            return null;
        }
        HttpApiClient.awaitSuccess(
                operation::call, sidecars.stream().map(Daprd::process).toArray(ChildProcess[]::new));
        return new Load() {
            @Override
            public Round run(Duration length) {
                return generator.run(operation, length);
            }

            @Override
            public Duration latency(Duration length, int callsPerSecond) {
                return new FixedRate(callsPerSecond).latency(operation, length);
            }
        };
    }

    @Override
    public List<MeasuredProcess> processes() {
        return Stream.concat(Stream.of(new MeasuredProcess(ProcessHandle.current())), sidecars().stream())
                .toList();
    }

    @Override
    public List<MeasuredProcess> sidecars() {
        return sidecars.stream()
                .map(sidecar -> new MeasuredProcess(sidecar.process()))
                .toList();
    }
}
