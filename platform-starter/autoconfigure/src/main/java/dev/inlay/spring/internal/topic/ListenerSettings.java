package dev.inlay.spring.internal.topic;

import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.support.Durations;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Listener;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/** Converts the properties of listeners to the metadata of their subscriptions. */
final class ListenerSettings {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerSettings.class);

    private static final String ALL = "inlay.pubsub.listener";
    private static final String BY_ID = "inlay.pubsub.listeners";
    private static final Pattern DOTTED_ID =
            Pattern.compile(Pattern.quote(BY_ID) + "\\.([^.]+\\..+)\\.(concurrency|retry\\.[^.]+)");

    private final Map<String, String> defaults;
    private final Map<String, Map<String, String>> byId = new HashMap<>();
    private final Set<String> ids = new TreeSet<>();

    /** A test may load only some of the application's beans. */
    private final boolean allowsUnknownIds;

    /** Fails if a property is unknown or its value is out of range. */
    ListenerSettings(Environment environment) {
        Binder binder = Binder.get(environment);
        this.allowsUnknownIds = binder.bind("inlay.isolated", Boolean.class).orElse(false);
        this.defaults = metadata(ALL, binder.bindOrCreate(ALL, Bindable.of(Listener.class), strict()));
        listeners(binder).forEach((id, listener) -> byId.put(id, metadata(BY_ID + "." + id, listener)));
    }

    private static Map<String, Listener> listeners(Binder binder) {
        try {
            return binder.bind(BY_ID, Bindable.mapOf(String.class, Listener.class), strict())
                    .orElse(Map.of());
        } catch (BindException e) {
            if (e.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
                unbound.getUnboundProperties().forEach(ListenerSettings::checkBrackets);
            }
            throw e;
        }
    }

    private static void checkBrackets(ConfigurationProperty property) {
        String name = property.getName().toString();
        Matcher dotted = DOTTED_ID.matcher(name);
        if (dotted.matches()) {
            throw new InvalidConfigurationPropertyValueException(
                    name,
                    property.getValue(),
                    "The name of a listener with a dot needs brackets: " + BY_ID + "[" + dotted.group(1) + "]."
                            + dotted.group(2));
        }
    }

    /** Spring Boot ignores what it cannot bind, such as the properties for a topic with a dot and without brackets. */
    private static BindHandler strict() {
        return new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
    }

    /** The properties of the listener come first, then its annotation, then the properties of all listeners. */
    Map<String, String> metadata(String id, Map<String, String> annotated) {
        ids.add(id);
        Map<String, String> metadata = new HashMap<>(defaults);
        metadata.putAll(annotated);
        byId.forEach((key, own) -> {
            if (names(key, id)) {
                metadata.putAll(own);
            }
        });
        metadata.putAll(byId.getOrDefault(id, Map.of()));
        return metadata;
    }

    /** Fails if properties are for none of the listeners that {@link #metadata(String, Map)} was called for. */
    void checkIds() {
        for (String key : byId.keySet()) {
            if (ids.stream().anyMatch(id -> names(key, id))) {
                continue;
            }
            String reason = "The application has only these listeners: " + ids
                    + ". A listener is named by the id of its @Topic, or else by its topic.";
            if (!allowsUnknownIds) {
                throw new InvalidConfigurationPropertyValueException(BY_ID + "." + key, key, reason);
            }
            LOG.warn("{}.{} has no effect. {}", BY_ID, key, reason);
        }
    }

    /** An environment variable has neither dashes nor case. */
    private static boolean names(String key, String id) {
        return key.equals(id) || key.equals(id.replace("-", "").toLowerCase(Locale.ROOT));
    }

    private static Map<String, String> metadata(String prefix, Listener listener) {
        Map<String, String> metadata = new HashMap<>();
        InlayProperties.Retry retry = listener.retry();
        put(metadata, DeliverySettings.CONCURRENCY, prefix + ".concurrency", listener.concurrency());
        put(metadata, DeliverySettings.MAX_ATTEMPTS, prefix + ".retry.max-attempts", retry.maxAttempts());
        put(metadata, DeliverySettings.INITIAL_INTERVAL, prefix + ".retry.initial-interval", retry.initialInterval());
        put(metadata, DeliverySettings.MULTIPLIER, prefix + ".retry.multiplier", retry.multiplier());
        put(metadata, DeliverySettings.MAX_INTERVAL, prefix + ".retry.max-interval", retry.maxInterval());
        return metadata;
    }

    private static void put(Map<String, String> metadata, String field, String property, @Nullable Object value) {
        if (value == null) {
            return;
        }
        String text = value instanceof Duration interval ? Durations.format(interval) : value.toString();
        try {
            DeliverySettings.check(Map.of(field, text));
        } catch (IllegalArgumentException outOfRange) {
            throw new InvalidConfigurationPropertyValueException(
                    property, value, "It must be at least " + (value instanceof Duration ? "1ms." : "1."));
        }
        metadata.put(field, text);
    }
}
