package dev.inlay.spring.internal.start;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/** Leaves out auto-configurations of Spring Boot that only the driver of a component has switched on. */
abstract class UnwantedClientFilter implements AutoConfigurationImportFilter, BeanClassLoaderAware, EnvironmentAware {

    private final BiPredicate<String, ClassLoader> isPresent;
    private ClassLoader classes = UnwantedClientFilter.class.getClassLoader();
    private @Nullable Environment environment;

    /** @param isPresent whether the class with the given name is present */
    UnwantedClientFilter(BiPredicate<String, ClassLoader> isPresent) {
        this.isPresent = isPresent;
    }

    /** The auto-configurations to leave out of these. */
    abstract Collection<String> unwanted(List<String> candidates);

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
        Collection<String> unwanted =
                unwanted(Arrays.stream(candidates).filter(Objects::nonNull).toList());
        boolean[] matches = new boolean[candidates.length];
        for (int i = 0; i < candidates.length; i++) {
            String candidate = candidates[i];
            matches[i] = candidate == null || !unwanted.contains(candidate);
        }
        return matches;
    }

    boolean hasClass(String name) {
        return isPresent.test(name, classes);
    }

    boolean mayKeepPortClosed() {
        return environment != null && StartGuesses.mayKeepPortClosed(environment);
    }

    boolean hasProperty(String name) {
        return environment != null && environment.containsProperty(name);
    }
}
