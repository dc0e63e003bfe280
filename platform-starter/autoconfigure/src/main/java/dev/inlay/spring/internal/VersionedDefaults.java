package dev.inlay.spring.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Adds the defaults that {@code inlay.defaults} selects to the environment. It does so just before {@code InlayProperties} is bound,
 * because only then are all property sources known. Conditions are evaluated earlier, so code must read these properties from that bean.
 */
public final class VersionedDefaults implements ConfigurationPropertiesBindHandlerAdvisor {

    /** The default of a property in a version and all later ones. */
    record Change(int version, String property, String value) {}

    private static final String COMPACT_HISTORY = "inlay.workflows.compact-history";

    /** In the order of the versions. A test compares the rows with those in docs/upgrading.md. */
    static final List<Change> CHANGES = List.of(
            new Change(2, "inlay.outbox.jobs", "true"),
            new Change(2, "inlay.outbox.ordered-jobs", "true"),
            new Change(2, "inlay.state.prefix-new-tables", "true"),
            new Change(2, "inlay.exact-json", "true"),
            new Change(2, "inlay.workflows.strict", "true"),
            new Change(2, "inlay.workflows.interrupt-activities", "true"),
            new Change(2, "inlay.workflows.activity-stop-timeout", "5m"),
            new Change(2, "inlay.jobs.spring-cron", "true"),
            new Change(2, "inlay.background.concurrency", "64"),
            new Change(2, "inlay.background.keep-alive", "true"),
            new Change(2, "inlay.background.spring-advice", "true"),
            new Change(2, "inlay.background.strict", "true"),
            new Change(3, "inlay.cluster.calls", "auto"),
            new Change(3, "inlay.contract.strict", "true"),
            new Change(3, "inlay.jobs.failed-retention", "forever"),
            new Change(3, "inlay.jobs.history.arguments", "true"),
            new Change(3, "inlay.jobs.follow-own-key", "true"),
            new Change(3, "inlay.pubsub.keep-all-undeliverable", "true"),
            new Change(3, COMPACT_HISTORY, "true"),
            new Change(3, "inlay.start.port", "when-needed"),
            new Change(3, "inlay.start.components", "when-needed"),
            new Change(3, "inlay.start.log", "summary"),
            new Change(3, "inlay.workflows.exclusive-handlers", "true"),
            new Change(3, "inlay.workflows.strict-runs", "true"));

    /** Only this version may get more rows, and only until it is released. */
    private static final int LATEST = 3;

    private static final String PROPERTY = "inlay.defaults";
    private static final String SOURCE_NAME = "inlayVersionedDefaults";
    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("inlay");

    private final ConfigurableEnvironment environment;

    public VersionedDefaults(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** Whether the application has set the property itself. If so, it needs no warning about a default. */
    public static boolean isExplicit(Environment environment, String property) {
        PropertySource<?> defaults = environment instanceof ConfigurableEnvironment configurable
                ? configurable.getPropertySources().get(SOURCE_NAME)
                : null;
        return environment.containsProperty(property) && (defaults == null || !defaults.containsProperty(property));
    }

    /** The value that the property will probably have, for code that runs before all sources are known; null for the original default. */
    public static @Nullable String predict(Environment environment, String property) {
        String version = environment.getProperty(PROPERTY, "1").strip();
        return CHANGES.stream()
                .filter(change -> change.property().equals(property)
                        && version.matches("\\d")
                        && change.version() <= Integer.parseInt(version))
                .map(change -> environment.getProperty(property, change.value()))
                .findFirst()
                .orElseGet(() -> environment.getProperty(property));
    }

    @Override
    public BindHandler apply(BindHandler parent) {
        return new AbstractBindHandler(parent) {
            @Override
            public <T> @Nullable Bindable<T> onStart(
                    ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                if (ROOT.equals(name)) {
                    addDefaults(context.getBinder());
                }
                return super.onStart(name, target, context);
            }
        };
    }

    private void addDefaults(Binder binder) {
        // A child context inherits the sources of its parent, and may select another version.
        environment.getPropertySources().remove(SOURCE_NAME);
        int version = version(binder);
        Map<String, Object> defaults = new LinkedHashMap<>();
        for (Change change : CHANGES) {
            if (change.version() <= version
                    && !binder.bind(change.property(), String.class).isBound()) {
                defaults.put(change.property(), change.value());
            }
        }
        // Dapr's sidecar cannot read a compact history.
        if (binder.bind("inlay.workflows.dapr-reminders", Boolean.class).orElse(false)) {
            defaults.remove(COMPACT_HISTORY);
        }
        if (!defaults.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource(SOURCE_NAME, defaults));
        }
    }

    private static int version(Binder binder) {
        String value = binder.bind(PROPERTY, String.class).orElse("1");
        for (int version = 1; version <= LATEST; version++) {
            if (Integer.toString(version).equals(value.strip())) {
                return version;
            }
        }
        throw new InvalidConfigurationPropertyValueException(
                PROPERTY,
                value,
                "This release of Inlay has no such version of the defaults. Set it to " + LATEST
                        + " for the recommended defaults or to 1 for the original ones, or upgrade Inlay.");
    }
}
