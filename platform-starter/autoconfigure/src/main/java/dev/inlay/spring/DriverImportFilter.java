package dev.inlay.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import java.util.function.BiPredicate;
import org.springframework.core.io.UrlResource;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's R2DBC if only the PostgreSQL components have brought a driver. Otherwise an application with JDBC would get a
 * {@code ConnectionFactory} instead of its {@code DataSource}, and one without a database would not start. Boot's health indicator, metrics
 * and scripts for R2DBC depend on that bean.
 */
final class DriverImportFilter extends UnwantedClientFilter {

    /** Spring Boot 4 has it in a module, which its classic starter brings unasked. */
    private static final Set<String> R2DBC = Set.of(
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration");

    private static final String DRIVERS = "META-INF/services/io.r2dbc.spi.ConnectionFactoryProvider";

    DriverImportFilter() {
        this(ClassUtils::isPresent);
    }

    DriverImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        super(R2DBC, isPresent);
    }

    @Override
    boolean isDriverOfRuntime() {
        return hasClass("dev.inlay.component.postgres.PostgresBrokerFactory") && !usesR2dbc();
    }

    /** The application may depend on the same driver, so the class path alone does not tell. */
    private boolean usesR2dbc() {
        if (hasClass("org.springframework.data.r2dbc.core.R2dbcEntityTemplate") || hasOtherDriver()) {
            return true;
        }
        boolean hasUrl = hasProperty("spring.r2dbc.url");
        boolean hasJdbcUrl = hasProperty("spring.datasource.url");
        // With Spring's client, the address may also come from connection details, which are not known yet.
        return hasClass("org.springframework.r2dbc.core.DatabaseClient")
                ? hasUrl || !hasJdbcUrl
                : hasUrl && !hasJdbcUrl;
    }

    /** Reads the names only, so that no driver is loaded. */
    private boolean hasOtherDriver() {
        try {
            for (URL file : Collections.list(classes().getResources(DRIVERS))) {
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
