package dev.inlay.spring.internal;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.Environment;

/** A test slice, such as {@code @WebMvcTest}, has only some of the beans that the application's actors and activities need. */
public final class TestSlices {

    private TestSlices() {}

    /** Each slice turns the auto-configuration off. */
    public static boolean isSlice(Environment environment) {
        return !environment.getProperty(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY, Boolean.class, true)
                && environment.getProperty("inlay.isolated", Boolean.class, false);
    }
}
