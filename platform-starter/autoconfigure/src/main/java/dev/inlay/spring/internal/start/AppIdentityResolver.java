package dev.inlay.spring.internal.start;

import dev.inlay.component.AppIdentity;
import dev.inlay.spring.InlayProperties;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Determines the app id and the namespace of the application. */
public final class AppIdentityResolver {

    private static final Logger LOG = LoggerFactory.getLogger(AppIdentityResolver.class);

    /** Excludes separators: the dot before a namespace, the bars in state keys and the slash before a method path. */
    private static final Pattern APP_ID = Pattern.compile("[A-Za-z0-9_-]+");

    private final Environment environment;
    private final ListableBeanFactory beans;

    public AppIdentityResolver(Environment environment, ListableBeanFactory beans) {
        this.environment = environment;
        this.beans = beans;
    }

    /**
     * Returns the identity from properties or environment variables. The app id falls back to the name of the main
     * class.
     *
     * @throws InvalidConfigurationPropertyValueException if no app id can be determined or it is invalid
     */
    public AppIdentity resolve(InlayProperties properties) {
        String appId = appId(properties);
        String namespace = firstText(properties.namespace(), environment.getProperty("NAMESPACE"));
        String fallback = properties.kubernetes().enabled() ? AppIdentity.DEFAULT_NAMESPACE : "";
        return new AppIdentity(appId, namespace == null ? fallback : namespace);
    }

    private String appId(InlayProperties properties) {
        String name = environment.getProperty("spring.application.name");
        String variable = environment.getProperty("APP_ID");
        // Sentry issues certificates only for the app id in the pod's annotations, which the injector sets as APP_ID.
        String appId = properties.kubernetes().enabled()
                ? firstText(properties.appId(), variable, name)
                : firstText(properties.appId(), name, variable);
        if (appId == null) {
            appId = mainClassName();
            LOG.info("Using app id '{}', derived from the main class. Set spring.application.name to change it", appId);
        }
        if (!APP_ID.matcher(appId).matches()) {
            boolean isFromApplicationName = !StringUtils.hasText(properties.appId()) && appId.equals(name);
            throw new InvalidConfigurationPropertyValueException(
                    isFromApplicationName ? "spring.application.name" : "inlay.app-id",
                    appId,
                    "An app id must consist of letters, digits, '-' and '_'. Set inlay.app-id to a valid app id.");
        }
        return appId;
    }

    /** Whether the app id is not derived from the main class, even without {@code inlay.app-id}. */
    public static boolean hasName(Environment environment) {
        return firstText(environment.getProperty("spring.application.name"), environment.getProperty("APP_ID")) != null;
    }

    /** The class with {@code @SpringBootApplication}; null if there is none. */
    public static @Nullable Class<?> mainClass(ListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .findFirst()
                .map(beans::getType)
                .map(ClassUtils::getUserClass)
                .orElse(null);
    }

    private String mainClassName() {
        return Stream.of(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .findFirst()
                .map(AppIdentityResolver::toKebabCase)
                .orElseThrow(() -> new InvalidConfigurationPropertyValueException(
                        "inlay.app-id",
                        null,
                        "The application has no app id. Set spring.application.name, inlay.app-id or the environment"
                                + " variable APP_ID."));
    }

    private static String toKebabCase(String beanName) {
        String simple = beanName.substring(Math.max(beanName.lastIndexOf('.'), beanName.lastIndexOf('$')) + 1);
        return simple.replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    private static @Nullable String firstText(@Nullable String... texts) {
        return Stream.of(texts).filter(StringUtils::hasText).findFirst().orElse(null);
    }
}
