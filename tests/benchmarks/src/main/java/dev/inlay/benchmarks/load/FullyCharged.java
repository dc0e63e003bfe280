package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entrant that is charged with all of its processes, and with what some servers do during its turn. */
public record FullyCharged(Entrant entrant, List<MeasuredProcess> servers) implements Entrant {

    @Override
    public @Nullable Load load(String work) {
        return entrant.load(work);
    }

    @Override
    public List<MeasuredProcess> processes() {
        return entrant.processes();
    }

    @Override
    public List<MeasuredProcess> charged() {
        return Stream.concat(processes().stream(), servers.stream()).toList();
    }
}
