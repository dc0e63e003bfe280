package dev.inlay.spring.data;

import dev.inlay.spring.internal.data.StateRepositoriesRegistrar;
import dev.inlay.spring.internal.data.StateRepositoryFactoryBean;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.Import;

/**
 * Enables repositories over a state store: a bean is created for each interface that extends {@link StateRepository}.
 * By default, the package of the annotated class and its subpackages are scanned. Other repositories, such as those of
 * JPA, are left to their Spring Data modules.
 *
 * <p>To use several stores, annotate one configuration class for each store, with its own packages.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(StateRepositoriesRegistrar.class)
public @interface EnableStateRepositories {

    /**
     * An alias for {@link #basePackages}.
     *
     * @return the names of the packages to scan
     */
    String[] value() default {};

    /**
     * The packages that are scanned for repository interfaces, including their subpackages.
     *
     * @return the names of the packages
     */
    String[] basePackages() default {};

    /**
     * A type-safe alternative to {@link #basePackages}.
     *
     * @return classes whose packages are scanned
     */
    Class<?>[] basePackageClasses() default {};

    /**
     * The state store that keeps the entities. Placeholders are resolved.
     *
     * @return the name of the store's component, or an empty string for the default store
     */
    String store() default "";

    /**
     * Filters that narrow the scan. If there are any, an interface must match one of them to become a repository.
     *
     * @return the filters
     */
    Filter[] includeFilters() default {};

    /**
     * Filters that exclude interfaces from the scan.
     *
     * @return the filters
     */
    Filter[] excludeFilters() default {};

    /**
     * Whether the scan also finds interfaces that are nested in other types.
     *
     * @return {@code true} to include nested interfaces
     */
    boolean considerNestedRepositories() default false;

    /**
     * The suffix of the name of a class that implements a repository fragment.
     *
     * @return the suffix
     */
    String repositoryImplementationPostfix() default "Impl";

    /**
     * An attribute that Spring Data requires. Leave it empty, because named queries are not supported.
     *
     * @return an empty string
     */
    String namedQueriesLocation() default "";

    /**
     * An attribute that Spring Data requires. Do not change it.
     *
     * @return the class of the factory bean that creates each repository
     */
    Class<?> repositoryFactoryBeanClass() default StateRepositoryFactoryBean.class;
}
