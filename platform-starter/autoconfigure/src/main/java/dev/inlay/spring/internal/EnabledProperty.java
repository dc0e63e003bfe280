package dev.inlay.spring.internal;

import org.springframework.core.env.Environment;

/** Reads {@code inlay.enabled} for listeners, which run before the conditions of the auto-configuration. */
public final class EnabledProperty {

    private EnabledProperty() {}

    /** By the rule of {@code ConditionalOnProperty}, so that a listener does its part whenever the runtime starts. */
    public static boolean isEnabled(Environment environment) {
        return !"false".equalsIgnoreCase(environment.getProperty("inlay.enabled"));
    }
}
