package dev.inlay.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.core.io.UrlResource;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's R2DBC if only the PostgreSQL components have brought a driver. Otherwise an application with JDBC would get a
 * {@code ConnectionFactory} instead of its {@code DataSource}, and one without a database would not start. Boot's health indicator, metrics
 * and scripts for R2DBC depend on that bean.
 */
final class DriverImportFilter implements AutoConfigurationImportFilter, BeanClassLoaderAware, EnvironmentAware {

    /** Spring Boot 4 has it in a module, which its classic starter brings unasked. */
    private static final Set<String> R2DBC = Set.of(
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration");

    private static final String DRIVERS = "META-INF/services/io.r2dbc.spi.ConnectionFactoryProvider";

    private final BiPredicate<String, ClassLoader> isPresent;
    private ClassLoader classes = DriverImportFilter.class.getClassLoader();
    private @Nullable Environment environment;

    DriverImportFilter() {
        this(ClassUtils::isPresent);
    }

    /** @param isPresent whether the class with the given name is present */
    DriverImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        this.isPresent = isPresent;
    }

    @Override
    public void setBeanClassLoader(ClassLoader classes) {
        this.classes = classes;
    }

    @Override
    public void setEnvironment(Environment environment) {
        this.environment = environment;
    }

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[candidates.length];
        for (int i = 0; i < candidates.length; i++) {
            String candidate = candidates[i];
            matches[i] = candidate == null || !R2DBC.contains(candidate) || !isDriverOfRuntime();
        }
        return matches;
    }

    private boolean isDriverOfRuntime() {
        return isPresent.test("dev.inlay.component.postgres.PostgresBrokerFactory", classes) && !usesR2dbc();
    }

    /** The application may depend on the same driver, so the class path alone does not tell. */
    private boolean usesR2dbc() {
        if (isPresent.test("org.springframework.data.r2dbc.core.R2dbcEntityTemplate", classes) || hasOtherDriver()) {
            return true;
        }
        boolean hasUrl = has("spring.r2dbc.url");
        boolean hasJdbcUrl = has("spring.datasource.url");
        // With Spring's client, the address may also come from connection details, which are not known yet.
        return isPresent.test("org.springframework.r2dbc.core.DatabaseClient", classes)
                ? hasUrl || !hasJdbcUrl
                : hasUrl && !hasJdbcUrl;
    }

    private boolean has(String property) {
        return environment != null && environment.containsProperty(property);
    }

    /** Reads the names only, so that no driver is loaded. */
    private boolean hasOtherDriver() {
        try {
            for (URL file : Collections.list(classes.getResources(DRIVERS))) {
                for (String line : new UrlResource(file)
                        .getContentAsString(StandardCharsets.UTF_8)
                        .lines()
                        .toList()) {
                    String name = line.strip();
                    if (!name.isEmpty()
                            && !name.startsWith("#")
                            && !name.startsWith("io.r2dbc.postgresql.")
                            && !name.startsWith("io.r2dbc.pool.")) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
