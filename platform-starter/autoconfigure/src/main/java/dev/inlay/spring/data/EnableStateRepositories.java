package dev.inlay.spring.data;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.Import;

/**
 * Creates a bean for each interface that extends {@link StateRepository}, by default in and below the package of the annotated class.
 * Other repositories are left to their Spring Data modules.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(StateRepositoriesRegistrar.class)
public @interface EnableStateRepositories {

    /** The same as {@link #basePackages}. */
    String[] value() default {};

    /** The packages to scan. */
    String[] basePackages() default {};

    /** Classes whose packages are scanned. */
    Class<?>[] basePackageClasses() default {};

    /** The component name of the state store; empty for the default store. May have placeholders. */
    String store() default "";

    /** If there are any, only interfaces that match one are used. */
    Filter[] includeFilters() default {};

    /** Interfaces that match one are left out. */
    Filter[] excludeFilters() default {};

    /** Whether interfaces inside other types are found. */
    boolean considerNestedRepositories() default false;

    /** What the name of a class that implements a repository fragment ends with. */
    String repositoryImplementationPostfix() default "Impl";

    /** Spring Data requires this element. Named queries are not supported. */
    String namedQueriesLocation() default "";

    /** Spring Data requires this element. Leave it as it is. */
    Class<?> repositoryFactoryBeanClass() default StateRepositoryFactoryBean.class;
}
