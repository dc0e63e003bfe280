package dev.inlay.spring;

import dev.inlay.spring.internal.VersionedDefaults;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Settings of the start.
 *
 * @param port When the port for calls from other instances opens: always, or when-needed. Set always in an application that other
 *     applications call. Defaults to always, but to when-needed with inlay.defaults=3.
 * @param components Which of the default components a start initializes: all, or when-needed to leave the broker and the lock store
 *     to their first use, unless beans use them. Defaults to all, but to when-needed with inlay.defaults=3.
 * @param log What a start logs at the level INFO: its steps, or only a summary. Defaults to steps, but to summary with
 *     inlay.defaults=3.
 */
public record StartProperties(
        @Nullable Port port,
        @Nullable Components components,
        @Nullable Log log) {

    static final StartProperties DEFAULTS = new StartProperties(null, null, null);

    /** A guess, for savings that must be decided before the properties are bound. */
    static boolean mayKeepPortClosed(Environment environment) {
        try {
            String port = VersionedDefaults.predict(environment, "inlay.start.port");
            return (port != null && !port.strip().equalsIgnoreCase("always"))
                    || "database".equalsIgnoreCase(environment.getProperty("inlay.cluster.calls"));
        } catch (IllegalArgumentException unresolvedPlaceholder) {
            // A source that Spring reads later may have its value.
            return false;
        }
    }

    /** When the port for calls from other instances opens. */
    public enum Port {
        /** At the start, unless the application has neither a web server nor a cluster. */
        ALWAYS,
        /**
         * In a cluster, as soon as the instance has actors or workflows, or another application is a member. Also at the start, if a
         * property configures the port or name resolution.
         */
        WHEN_NEEDED
    }

    /** Which of the default components a start initializes. */
    public enum Components {
        /** All of them. */
        ALL,
        /** The state store, and those that beans use. The others connect on their first use. */
        WHEN_NEEDED
    }

    /** What a start logs at the level INFO. */
    public enum Log {
        /** Each component, the member list and the port, and then the summary. */
        STEPS,
        /** Only the summary. The steps have the level DEBUG. */
        SUMMARY
    }
}
