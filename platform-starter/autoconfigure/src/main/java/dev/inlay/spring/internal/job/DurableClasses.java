package dev.inlay.spring.internal.job;

import dev.inlay.job.Durable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the classes with {@link Durable @Durable} methods in the application's packages, whether or not they are beans here. */
public final class DurableClasses {

    private DurableClasses() {}

    /** The concrete classes that have one of these types. Reads class files. */
    public static List<Class<?>> scan(Collection<Class<?>> types, ConfigurableListableBeanFactory beans) {
        if (types.isEmpty() || !AutoConfigurationPackages.has(beans)) {
            return List.of();
        }
        Scanner scanner = new Scanner(types);
        scanner.setResourceLoader(new DefaultResourceLoader(beans.getBeanClassLoader()));
        return AutoConfigurationPackages.get(beans).stream()
                .flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(BeanDefinition::getBeanClassName)
                .distinct()
                .<Class<?>>map(name -> ClassUtils.resolveClassName(String.valueOf(name), beans.getBeanClassLoader()))
                .filter(type -> !methodsOf(type).isEmpty())
                .toList();
    }

    /** Those of the classes that have the type. Beside a component, a class without that annotation is taken for a test double. */
    public static List<Class<?>> ofType(Class<?> type, List<Class<?>> classes) {
        List<Class<?>> all = classes.stream().filter(type::isAssignableFrom).toList();
        List<Class<?>> components = all.stream()
                .filter(each -> AnnotatedElementUtils.isAnnotated(each, Component.class))
                .toList();
        return components.isEmpty() ? all : components;
    }

    public static Set<Method> methodsOf(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                method -> AnnotatedElementUtils.hasAnnotation(method, Durable.class));
    }

    private static final class Scanner extends ClassPathScanningCandidateComponentProvider {

        private final List<TypeFilter> filters = new ArrayList<>();

        Scanner(Collection<Class<?>> types) {
            super(false);
            types.forEach(type -> filters.add(new AssignableTypeFilter(type)));
            // Without a filter, Spring would read its index of components instead of the classes.
            filters.forEach(this::addIncludeFilter);
        }

        /** Ignores conditions such as {@code @Profile}, which are the usual reason that the class is no bean. */
        @Override
        protected boolean isCandidateComponent(MetadataReader type) throws IOException {
            for (TypeFilter filter : filters) {
                if (filter.match(type, getMetadataReaderFactory())) {
                    return true;
                }
            }
            return false;
        }
    }
}
