package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.Attempt;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The programs of a contender in a {@link Comparison}. They start for its first work; after a failure they stop, and start for the next. */
final class Participant {

    private final Rig shared;
    private final Contender contender;
    private final String mode;
    private final Comparison.Start start;
    private @Nullable Rig own;
    private @Nullable Entrant entrant;
    private boolean hasFailed;

    /** @param mode empty for the usual one */
    Participant(Rig shared, Contender contender, String mode, Comparison.Start start) {
        this.shared = shared;
        this.contender = contender;
        this.mode = mode;
        this.start = start;
    }

    /** Something that a contender does or is asked. */
    @FunctionalInterface
    interface Step<T> {
        T run(Entrant entrant) throws IOException;
    }

    Contender contender() {
        return contender;
    }

    String mode() {
        return mode;
    }

    boolean isRunning() {
        return entrant != null;
    }

    /** Whether any step has failed so far. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the result of a step, or nothing if the step or the start has failed. */
    <T> Optional<T> attempt(String work, Step<T> step) {
        Optional<T> result = Attempt.of("'" + work + "' of " + contender.label(), () -> step.run(started()));
        if (result.isEmpty()) {
            hasFailed = true;
            stop();
        }
        return result;
    }

    private Entrant started() throws IOException {
        if (entrant == null) {
            own = shared.own(new Rig(shared.settings(), contender));
            entrant = start.start(own, contender);
        }
        return entrant;
    }

    /** What is left of a failed contender could take CPU time from the others. */
    private void stop() {
        Rig rig = own;
        own = null;
        entrant = null;
        if (rig != null) {
            Attempt.of("the stop of " + contender.label(), () -> {
                rig.close();
                return rig;
            });
        }
    }
}
