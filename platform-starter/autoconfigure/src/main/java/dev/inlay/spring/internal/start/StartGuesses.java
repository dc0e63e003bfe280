package dev.inlay.spring.internal.start;

import dev.inlay.internal.sql.SqlProduct;
import org.springframework.core.env.Environment;

/** Guesses settings of the start before the properties are bound. */
final class StartGuesses {

    private StartGuesses() {}

    static boolean mayKeepPortClosed(Environment environment) {
        try {
            String port = environment.getProperty("inlay.start.port");
            return (port == null ? mayHaveCluster(environment) : !port.strip().equalsIgnoreCase("always"))
                    || "database".equalsIgnoreCase(environment.getProperty("inlay.cluster.calls"));
        } catch (IllegalArgumentException unresolvedPlaceholder) {
            // A source that Spring reads later may have its value.
            return false;
        }
    }

    static boolean mayHaveCluster(Environment environment) {
        try {
            String store = environment.getProperty("inlay.cluster.store");
            String url = environment.getProperty("spring.datasource.url", "");
            return store == null
                    ? SqlProduct.POSTGRESQL.hasUrl(url) || SqlProduct.MYSQL.hasUrl(url)
                    : !store.equalsIgnoreCase("none");
        } catch (IllegalArgumentException unresolvedPlaceholder) {
            return true;
        }
    }
}
