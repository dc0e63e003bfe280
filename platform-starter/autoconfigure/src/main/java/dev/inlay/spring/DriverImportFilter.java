package dev.inlay.spring;

import dev.inlay.spring.internal.r2dbc.BootR2dbc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import org.springframework.core.io.UrlResource;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's R2DBC if only the PostgreSQL components have brought a driver. Otherwise an application with JDBC would get a
 * {@code ConnectionFactory} instead of its {@code DataSource}, and one without a database would not start. The application may depend on the
 * same driver, so where class path and properties do not tell, it selects a substitute that looks at the beans.
 */
final class DriverImportFilter extends UnwantedClientFilter {

    private static final String DRIVERS = "META-INF/services/io.r2dbc.spi.ConnectionFactoryProvider";

    private static final String ADDRESSED = "dev.inlay.spring.internal.r2dbc.InlayAddressedR2dbcAutoConfiguration";
    private static final String LAZY = "dev.inlay.spring.internal.r2dbc.InlayLazyR2dbcAutoConfiguration";

    DriverImportFilter() {
        this(ClassUtils::isPresent);
    }

    DriverImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        super(isPresent);
    }

    @Override
    Collection<String> unwanted(List<String> candidates) {
        // Spring Boot asks again for each single class that it imports, also for the one that a substitute imports.
        if (candidates.size() == 1) {
            return List.of();
        }
        List<String> unwanted = new ArrayList<>(List.of(ADDRESSED, LAZY));
        // Otherwise the application has excluded Spring Boot's R2DBC, or does not have it.
        if (candidates.stream().anyMatch(BootR2dbc.NAMES::contains) && isInDoubt()) {
            String substitute = hasClient() ? ADDRESSED : LAZY;
            unwanted.remove(substitute);
            // A test slice has no substitutes, and needs R2DBC if it has the client.
            if (candidates.contains(substitute) || !hasClient()) {
                unwanted.addAll(BootR2dbc.NAMES);
            }
        }
        return unwanted;
    }

    private boolean isInDoubt() {
        boolean asksForR2dbc =
                hasProperty("spring.r2dbc.url") && (hasClient() || !hasProperty("spring.datasource.url"));
        return hasClass("dev.inlay.component.postgres.PostgresBrokerFactory") && !asksForR2dbc && !hasOtherDriver();
    }

    /** Spring's client for R2DBC does not count if only JDBC has a URL, because libraries bring that client, too. */
    private boolean hasClient() {
        return hasClass("org.springframework.data.r2dbc.core.R2dbcEntityTemplate")
                || (hasClass("org.springframework.r2dbc.core.DatabaseClient")
                        && (hasProperty("spring.r2dbc.url") || !hasProperty("spring.datasource.url")));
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
