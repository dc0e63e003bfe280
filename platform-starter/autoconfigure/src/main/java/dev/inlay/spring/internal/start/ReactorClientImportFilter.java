package dev.inlay.spring.internal.start;

import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot 3's connector for {@code WebClient} in an application that has no {@code WebClient}. Only Inlay's dependency on
 * Reactor has switched it on, and its {@code ReactorResourceFactory} would initialize Netty although the port is closed.
 */
final class ReactorClientImportFilter extends UnwantedClientFilter {

    private static final String CONNECTOR =
            "org.springframework.boot.autoconfigure.http.client.reactive.ClientHttpConnectorAutoConfiguration";

    ReactorClientImportFilter() {
        this(ClassUtils::isPresent);
    }

    ReactorClientImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        super(isPresent);
    }

    @Override
    Collection<String> unwanted(List<String> candidates) {
        // Spring Boot asks again for each single class that is imported, as by an application that wants these beans.
        boolean isUnused = candidates.size() > 1
                && candidates.contains(CONNECTOR)
                && mayKeepPortClosed()
                && !hasClass("org.springframework.web.reactive.function.client.WebClient");
        return isUnused ? List.of(CONNECTOR) : List.of();
    }
}
