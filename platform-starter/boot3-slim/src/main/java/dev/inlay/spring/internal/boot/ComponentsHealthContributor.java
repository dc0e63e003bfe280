package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.health.CompositeReactiveHealthContributor;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.NamedContributor;
import org.springframework.boot.actuate.health.ReactiveHealthContributor;
import org.springframework.boot.actuate.health.ReactiveHealthIndicator;

/** Contributes the health of each current component by name. */
final class ComponentsHealthContributor implements CompositeReactiveHealthContributor {

    private final ComponentHealthCheck check;

    ComponentsHealthContributor(ComponentHealthCheck check) {
        this.check = check;
    }

    @Override
    public @Nullable ReactiveHealthContributor getContributor(String name) {
        return check.components().anyMatch(name::equals) ? indicator(name) : null;
    }

    @Override
    public Iterator<NamedContributor<ReactiveHealthContributor>> iterator() {
        return check.components()
                .map(name -> NamedContributor.of(name, indicator(name)))
                .iterator();
    }

    private ReactiveHealthContributor indicator(String name) {
        return (ReactiveHealthIndicator) () -> check.check(name)
                .map(health -> Health.status(health.status())
                        .withDetails(health.details())
                        .build());
    }
}
