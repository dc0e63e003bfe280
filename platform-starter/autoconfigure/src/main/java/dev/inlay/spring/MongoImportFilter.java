package dev.inlay.spring;

import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's reactive client for MongoDB if only {@code state.mongodb} has brought its driver. It would connect to
 * localhost. Boot's reactive template and health indicator depend on that bean.
 */
final class MongoImportFilter implements AutoConfigurationImportFilter, BeanClassLoaderAware, EnvironmentAware {

    private static final Set<String> REACTIVE_CLIENT = Set.of(
            "org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration",
            "org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration");

    private final BiPredicate<String, ClassLoader> isPresent;
    private ClassLoader classes = MongoImportFilter.class.getClassLoader();
    private @Nullable Environment environment;

    MongoImportFilter() {
        this(ClassUtils::isPresent);
    }

    /** @param isPresent whether the class with the given name is present */
    MongoImportFilter(BiPredicate<String, ClassLoader> isPresent) {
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
            matches[i] = candidate == null || !REACTIVE_CLIENT.contains(candidate) || !isDriverOfRuntime();
        }
        return matches;
    }

    private boolean isDriverOfRuntime() {
        return isPresent.test("dev.inlay.component.mongodb.MongoStateStoreFactory", classes)
                && !namesServer()
                && !hasOnlyReactiveSpringData();
    }

    private boolean namesServer() {
        return Stream.of("spring.data.mongodb.", "spring.mongodb.")
                .flatMap(prefix -> Stream.of(prefix + "uri", prefix + "host", prefix + "port"))
                .anyMatch(property -> environment != null && environment.containsProperty(property));
    }

    /** Its address may be the default, or come from connection details, which are not known yet. */
    private boolean hasOnlyReactiveSpringData() {
        return isPresent.test("org.springframework.data.mongodb.core.ReactiveMongoTemplate", classes)
                && !isPresent.test("com.mongodb.client.MongoClient", classes);
    }
}
