package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.StoredInstance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the parts of one {@link Activation} read, and where they put their commands. Only the activation assigns the fields. */
final class ActivationContext {

    final Activation.Settings settings;
    final List<Command> commands = new ArrayList<>();
    StoredInstance instance;

    /** The time of the current input. */
    Instant now = Instant.EPOCH;

    ActivationContext(Activation.Settings settings, StoredInstance instance) {
        this.settings = settings;
        this.instance = instance;
    }

    void emit(Command command) {
        commands.add(command);
    }
}
