package dev.inlay.internal.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A gauge with one tag, whose series are registered at their first change. Thread-safe. */
final class Levels {

    private final MeterRegistry registry;
    private final String name;
    private final String description;
    private final String key;
    private final LabelValues values = RegistryMeters.names();
    private final Map<String, AtomicInteger> levels = new ConcurrentHashMap<>();

    Levels(MeterRegistry registry, String name, String description, String key) {
        this.registry = registry;
        this.name = name;
        this.description = description;
        this.key = key;
    }

    void add(String value, int change) {
        levels.computeIfAbsent(values.of(value), this::register).addAndGet(change);
    }

    private AtomicInteger register(String value) {
        AtomicInteger level = new AtomicInteger();
        Gauge.builder(name, () -> level)
                .description(description)
                .tag(key, value)
                .register(registry);
        return level;
    }
}
