package dev.inlay.spring;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the start.
 *
 * @param port When the port for calls from other instances opens: always, or when-needed. Defaults to when-needed in a cluster,
 *     otherwise to always.
 * @param components Which of the default components a start initializes: all, or when-needed to leave the broker and the lock store
 *     to their first use, unless beans use them.
 * @param log What a start logs at the level INFO: its steps, or only a summary.
 */
public record StartProperties(
        @Nullable Port port,
        @DefaultValue("when-needed") Components components,
        @DefaultValue("summary") Log log) {

    /** The port's setting with its default. Only a member list tells an instance that another application may call it. */
    public Port effectivePort(boolean isClusterMember) {
        return Objects.requireNonNullElse(port, isClusterMember ? Port.WHEN_NEEDED : Port.ALWAYS);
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
