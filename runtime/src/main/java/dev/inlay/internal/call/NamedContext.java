package dev.inlay.internal.call;

import dev.inlay.internal.time.CallerContext;
import io.micrometer.context.ContextRegistry;
import io.micrometer.tracing.Tracer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.MDC;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Stores the values that the application has named. It also restores only those, because an event can come from anywhere.
 *
 * @param threadLocals keys of accessors in Micrometer's registry
 * @param tracer is asked only if baggage is named
 */
public record NamedContext(
        List<String> mdc, List<String> baggage, List<String> threadLocals, long maxBytes, Supplier<Tracer> tracer)
        implements StoredContext {

    private static final String MDC_PREFIX = "mdc.";
    private static final String BAGGAGE_PREFIX = "baggage.";

    /** Stored data never chooses a class. */
    private enum ValueType {
        STRING(String.class),
        LONG(Long.class),
        INT(Integer.class),
        ID(UUID.class);

        private final Class<?> type;
        private final String prefix;

        ValueType(Class<?> type) {
            this.type = type;
            this.prefix = type.getSimpleName().toLowerCase(Locale.ROOT) + ".";
        }

        Object parse(String text) {
            return switch (this) {
                case STRING -> text;
                case LONG -> Long.valueOf(text);
                case INT -> Integer.valueOf(text);
                case ID -> UUID.fromString(text);
            };
        }
    }

    /** The named thread-locals that have no accessor. */
    public List<String> unknownThreadLocals() {
        return threadLocals.stream()
                .filter(key -> ContextRegistry.getInstance().getThreadLocalAccessors().stream()
                        .noneMatch(each -> key.equals(each.key())))
                .toList();
    }

    @Override
    public Map<String, String> capture(ContextView subscriber) {
        Map<String, String> values = new HashMap<>();
        try (CallerContext.Scope ignored = CallerContext.restore(subscriber)) {
            mdc.forEach(key -> values.compute(MDC_PREFIX + key, (name, none) -> MDC.get(key)));
            Map<String, String> fields =
                    baggage.isEmpty() ? Map.of() : tracer.get().getAllBaggage();
            baggage.forEach(key -> values.compute(BAGGAGE_PREFIX + key, (name, none) -> fields.get(key)));
        }
        Context all = CallerContext.capture(Context.of(subscriber));
        threadLocals.forEach(key ->
                all.getOrEmpty(key).ifPresent(value -> values.put(typeOf(key, value).prefix + key, value.toString())));
        int size = ContextText.write(values).length();
        if (size > maxBytes) {
            throw new IllegalArgumentException("the context " + new TreeSet<>(values.keySet()) + " has " + size
                    + " bytes (expected: at most inlay.background.context.max-size, which is " + maxBytes + ")");
        }
        return values;
    }

    private static ValueType typeOf(String key, Object value) {
        return Stream.of(ValueType.values())
                .filter(each -> each.type.isInstance(value))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "the thread-local '" + key + "' is a "
                                        + value.getClass().getName()
                                        + ", which cannot be stored (expected: a String, Long, Integer or UUID; cure: register an accessor that converts it)"));
    }

    @Override
    public Context restore(Map<String, String> values, Context call) {
        Context restored = call;
        for (String key : mdc) {
            String value = values.get(MDC_PREFIX + key);
            if (value != null) {
                restored = CallerContext.addMdc(restored, key, value);
            }
        }
        for (String key : baggage) {
            String value = values.get(BAGGAGE_PREFIX + key);
            if (value != null) {
                restored = CallerContext.withScope(restored, () -> tracer.get().createBaggageInScope(key, value));
            }
        }
        for (String key : threadLocals) {
            for (ValueType type : ValueType.values()) {
                String value = values.get(type.prefix + key);
                if (value != null) {
                    restored = restored.put(key, type.parse(value));
                }
            }
        }
        return restored;
    }
}
