package dev.inlay.spring.internal.start;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's reactive client for MongoDB if only {@code state.mongodb} has brought its driver. It would connect to
 * localhost. Boot's reactive template and health indicator depend on that bean.
 */
final class MongoImportFilter extends UnwantedClientFilter {

    private static final Set<String> REACTIVE_CLIENT = Set.of(
            "org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration",
            "org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration");

    MongoImportFilter() {
        this(ClassUtils::isPresent);
    }

    MongoImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        super(isPresent);
    }

    @Override
    Collection<String> unwanted(List<String> candidates) {
        return candidates.stream().anyMatch(REACTIVE_CLIENT::contains) && isDriverOfRuntime()
                ? REACTIVE_CLIENT
                : List.of();
    }

    /** Whether the component uses the driver, and the application does not. */
    private boolean isDriverOfRuntime() {
        return hasClass("dev.inlay.component.mongodb.internal.MongoStateStoreFactory")
                && !namesServer()
                && !hasOnlyReactiveSpringData();
    }

    private boolean namesServer() {
        return Stream.of("spring.data.mongodb.", "spring.mongodb.")
                .flatMap(prefix -> Stream.of(prefix + "uri", prefix + "host", prefix + "port"))
                .anyMatch(this::hasProperty);
    }

    /** Its address may be the default, or come from connection details, which are not known yet. */
    private boolean hasOnlyReactiveSpringData() {
        return hasClass("org.springframework.data.mongodb.core.ReactiveMongoTemplate")
                && !hasClass("com.mongodb.client.MongoClient");
    }
}
