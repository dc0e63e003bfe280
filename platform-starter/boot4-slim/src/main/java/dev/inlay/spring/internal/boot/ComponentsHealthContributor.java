package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.CompositeReactiveHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthContributor;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;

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
    public Stream<Entry> stream() {
        return check.components().map(name -> new Entry(name, indicator(name)));
    }

    private ReactiveHealthContributor indicator(String name) {
        return (ReactiveHealthIndicator) () -> check.check(name)
                .map(health -> Health.status(health.status())
                        .withDetails(health.details())
                        .build());
    }
}
