package dev.inlay.workflow.internal.activation;

import dev.inlay.workflow.internal.core.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the parts of one {@link Activation} read, and where they put their commands. Only the activation assigns the fields. */
final class ActivationContext {

    final Activation.Settings settings;
    final List<Command> commands = new ArrayList<>();
    Instance instance;

    /** The time of the current input. */
    Instant now = Instant.EPOCH;

    ActivationContext(Activation.Settings settings, Instance instance) {
        this.settings = settings;
        this.instance = instance;
    }

    void emit(Command command) {
        commands.add(command);
    }
}
