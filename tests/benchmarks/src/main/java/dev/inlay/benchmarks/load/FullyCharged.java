package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entrant that is charged with all of its processes. */
public record FullyCharged(Entrant entrant) implements Entrant {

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
        return processes();
    }
}
