package dev.inlay.testkit.component;

import dev.inlay.component.Component;
import dev.inlay.testkit.internal.component.Calls;
import org.junit.jupiter.api.Test;

/** What every {@link Component} promises. Part of the kit of each kind. */
public interface ComponentRules {

    /** The component of the running test, initialised. */
    Component component();

    @Test
    default void a_ping_succeeds_while_the_backing_service_answers() {
        Calls.await(component().ping());
    }

    @Test
    default void a_component_can_be_closed_twice() {
        Calls.await(component().close());
        Calls.await(component().close());
    }
}
