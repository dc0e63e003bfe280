package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A contender that is ready for some works. */
public interface Entrant {

    /** Returns how it does a work; null if it takes no part in that one. */
    @Nullable Load load(String work);

    /** Returns the processes whose compilers must be idle before it is measured. */
    List<MeasuredProcess> processes();

    /** Returns the sidecars that do its work, and a control plane that takes part in each call. */
    default List<MeasuredProcess> sidecars() {
        return List.of();
    }

    /** Returns the processes whose CPU time is reported. */
    default List<MeasuredProcess> charged() {
        return sidecars();
    }

    /** Returns running totals by their unit, whose increase is reported for each call. */
    default Map<String, Double> counters() throws IOException {
        return Map.of();
    }
}
