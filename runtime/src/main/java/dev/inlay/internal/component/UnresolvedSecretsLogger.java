package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns that a component runs without some of its secrets: at its start, and when its calls fail. */
final class UnresolvedSecretsLogger {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    private static final Duration REMINDER_PERIOD = Duration.ofMinutes(1);

    private final ComponentManifest component;
    private final RateLimit reminders;
    private volatile ResolvedSecrets secrets = ResolvedSecrets.NONE;

    UnresolvedSecretsLogger(ComponentManifest component, TimeSource time) {
        this.component = component;
        this.reminders = new RateLimit(REMINDER_PERIOD, time);
    }

    /** Records the secrets of an attempt to initialize. Logs only if other ones are missing than before. */
    void resolved(ResolvedSecrets next) {
        if (!next.gaps().isEmpty() && !next.problems().equals(secrets.problems())) {
            LOG.warn(
                    "component {} starts without a secret: {} ({})",
                    component.displayName(),
                    next.problems(),
                    component.source());
        }
        secrets = next;
    }

    boolean hasGaps() {
        return !secrets.gaps().isEmpty();
    }

    /** Some components log in with their first call, long after the warning of the start. */
    void callFailed() {
        if (reminders.tryAcquire()) {
            LOG.warn("a call of {} has failed, perhaps because {}", component.displayName(), secrets.problems());
        }
    }
}
