package dev.inlay.spring.internal.runtime;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.SimilarNames;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Finds unknown properties under {@code inlay}. Spring Boot ignores them silently, so the default store would replace a
 * component with a misspelt property name.
 */
final class PropertyNameValidator {

    private static final Logger LOG = LoggerFactory.getLogger(InlayProperties.class);

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("inlay");
    private static final ConfigurationPropertyName COMPONENTS = ROOT.append("components");
    private static final ConfigurationPropertyName DASHBOARD = ROOT.append("dashboard");
    private static final String DASHBOARD_CLASS = "dev.inlay.spring.dashboard.internal.DashboardAutoConfiguration";

    private static final Package ROOT_PACKAGE = InlayProperties.class.getPackage();

    /** Errors that prevent the start. Other unknown properties are only logged. */
    private final List<Fault> faults = new ArrayList<>();

    private PropertyNameValidator() {}

    /**
     * Checks all property sources whose names can be listed, except for environment variables: in
     * {@code INLAY_API_PORT} an underscore may be a dot or a hyphen.
     *
     * @throws InvalidManifestException if a component has an unknown property, or another unknown property resembles a
     *     known one. All other unknown properties are logged.
     */
    static void validate(Environment environment) {
        PropertyNameValidator validator = new PropertyNameValidator();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource iterable
                    && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
                iterable.stream().filter(ROOT::isAncestorOf).distinct().forEach(validator::validate);
            }
        }
        if (!validator.faults.isEmpty()) {
            throw new InvalidManifestException(validator.faults);
        }
        if ("true".equalsIgnoreCase(environment.getProperty("inlay.dashboard.enabled"))
                && !ClassUtils.isPresent(DASHBOARD_CLASS, null)) {
            LOG.warn(
                    "The property inlay.dashboard.enabled has no effect, because the application lacks the dashboard (cure: add the dependency dev.inlay:inlay-dashboard)");
        }
    }

    private void validate(ConfigurationPropertyName name) {
        if (DASHBOARD.isAncestorOf(name)) {
            if (field(DashboardProperties.class, name.getElement(2, Form.UNIFORM)) == null) {
                LOG.warn(
                        "The property {} is not known and has no effect{}",
                        name,
                        allOf(namesIn(DashboardProperties.class)));
            }
            return;
        }
        Type type = InlayProperties.class;
        for (int i = 1; i < name.getNumberOfElements(); i++) {
            if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
                type = map.getActualTypeArguments()[1];
            } else if (type instanceof Class<?> part && part.isRecord() && part.getPackage() == ROOT_PACKAGE) {
                RecordComponent field = field(part, name.getElement(i, Form.UNIFORM));
                if (field == null) {
                    reportUnknown(name, i, part);
                    return;
                }
                type = field.getGenericType();
            } else {
                return;
            }
        }
    }

    private static @Nullable RecordComponent field(Class<?> part, String uniformName) {
        return Arrays.stream(part.getRecordComponents())
                .filter(field -> field.getName().equalsIgnoreCase(uniformName))
                .findFirst()
                .orElse(null);
    }

    private static TreeSet<String> namesIn(Class<?> part) {
        TreeSet<String> known = new TreeSet<>();
        Arrays.stream(part.getRecordComponents())
                .forEach(field ->
                        known.add(field.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT)));
        return known;
    }

    private static String allOf(TreeSet<String> known) {
        return " (known there: " + String.join(", ", known) + ")";
    }

    private void reportUnknown(ConfigurationPropertyName name, int element, Class<?> part) {
        TreeSet<String> known = namesIn(part);
        String hint = SimilarNames.hint(name.getElement(element, Form.ORIGINAL), known);
        String all = allOf(known);
        if (COMPONENTS.isAncestorOf(name) || !hint.isEmpty()) {
            faults.add(new Fault(
                    ResourceSource.of("application properties"),
                    name.toString(),
                    "is not known" + (hint.isEmpty() ? all : hint)));
        } else {
            LOG.warn("The property {} is not known and has no effect{}", name, all);
        }
    }
}
