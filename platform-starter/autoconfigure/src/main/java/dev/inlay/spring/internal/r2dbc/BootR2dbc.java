package dev.inlay.spring.internal.r2dbc;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Imports Spring Boot's auto-configuration for R2DBC, which has another name in each generation. */
public final class BootR2dbc implements ImportSelector {

    static final String BOOT_3 = "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration";

    /** It is in a module, which the classic starter brings unasked. */
    static final String BOOT_4 = "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration";

    /** The names of the auto-configuration. */
    public static final List<String> NAMES = List.of(BOOT_3, BOOT_4);

    private final ClassLoader classes;

    BootR2dbc(ClassLoader classes) {
        this.classes = classes;
    }

    @Override
    public String[] selectImports(AnnotationMetadata importing) {
        return NAMES.stream()
                .filter(name -> ClassUtils.isPresent(name, classes))
                .toArray(String[]::new);
    }

    /** Matches if the application says where its database is. Without that, Spring Boot's auto-configuration fails the start. */
    static final class OnAddress implements ConfigurationCondition {

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !isExcluded(context.getBeanFactory()) && hasAddress(context);
        }

        /** The filter does not see what another annotation than its own excludes. */
        private static boolean isExcluded(@Nullable ConfigurableListableBeanFactory beans) {
            return beans != null
                    && ConditionEvaluationReport.get(beans).getExclusions().stream()
                            .anyMatch(NAMES::contains);
        }

        private static boolean hasAddress(ConditionContext context) {
            return context.getEnvironment().containsProperty("spring.r2dbc.url")
                    || Stream.of(
                                    "org.springframework.boot.autoconfigure.r2dbc.R2dbcConnectionDetails",
                                    "org.springframework.boot.r2dbc.autoconfigure.R2dbcConnectionDetails",
                                    "io.r2dbc.spi.ConnectionFactory")
                            .anyMatch(type -> hasBean(context.getBeanFactory(), type, context.getClassLoader()));
        }

        private static boolean hasBean(
                @Nullable ListableBeanFactory beans, String name, @Nullable ClassLoader classes) {
            if (beans == null || !ClassUtils.isPresent(name, classes)) {
                return false;
            }
            Class<?> type = ClassUtils.resolveClassName(name, classes);
            return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
        }
    }
}
