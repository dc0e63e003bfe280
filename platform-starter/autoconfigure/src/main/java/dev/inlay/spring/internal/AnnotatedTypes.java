package dev.inlay.spring.internal;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds annotated types in the packages of the application. Evaluates conditions such as {@code @Profile}. */
public final class AnnotatedTypes {

    private static final Logger LOG = LoggerFactory.getLogger(AnnotatedTypes.class);

    private final BeanFactory beanFactory;
    private final Environment environment;
    private final ResourceLoader resourceLoader;

    public AnnotatedTypes(BeanFactory beanFactory, Environment environment, ResourceLoader resourceLoader) {
        this.beanFactory = beanFactory;
        this.environment = environment;
        this.resourceLoader = resourceLoader;
    }

    /** @param kind selects among the types with the annotation, for example interfaces */
    public List<Class<?>> find(Class<? extends Annotation> annotation, Predicate<AnnotationMetadata> kind) {
        return findAny(List.of(annotation), kind);
    }

    /** The types with any of several annotations, in one scan. */
    public List<Class<?>> findAny(List<Class<? extends Annotation>> annotations, Predicate<AnnotationMetadata> kind) {
        List<String> packages = packages();
        if (packages.isEmpty()) {
            LOG.debug(
                    "Not looking for types with @{}: there is no class with @EnableAutoConfiguration",
                    annotations.get(0).getSimpleName());
            return List.of();
        }
        Scanner scanner = new Scanner(annotations, kind);
        return packages.stream()
                .flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(BeanDefinition::getBeanClassName)
                .distinct()
                .<Class<?>>map(
                        name -> ClassUtils.resolveClassName(String.valueOf(name), resourceLoader.getClassLoader()))
                .toList();
    }

    /**
     * The packages that are known so far. Their bean is created in a factory of its own: once it exists, it misses those that libraries add
     * later, as Spring Modulith does for its entities.
     */
    private List<String> packages() {
        String name = AutoConfigurationPackages.class.getName();
        if (beanFactory instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(name)) {
            DefaultListableBeanFactory scratch = new DefaultListableBeanFactory();
            scratch.registerBeanDefinition(name, registry.getBeanDefinition(name));
            return packagesOf(scratch);
        }
        return packagesOf(beanFactory);
    }

    private static List<String> packagesOf(BeanFactory beans) {
        return AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
    }

    /** Unlike Spring's scanner, it also finds interfaces. */
    private final class Scanner extends ClassPathScanningCandidateComponentProvider {

        private final Predicate<AnnotationMetadata> kind;

        Scanner(List<Class<? extends Annotation>> annotations, Predicate<AnnotationMetadata> kind) {
            super(false, environment);
            this.kind = kind;
            setResourceLoader(resourceLoader);
            annotations.forEach(annotation -> addIncludeFilter(new AnnotationTypeFilter(annotation, false)));
        }

        @Override
        protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
            return definition.getMetadata().isIndependent() && kind.test(definition.getMetadata());
        }
    }
}
