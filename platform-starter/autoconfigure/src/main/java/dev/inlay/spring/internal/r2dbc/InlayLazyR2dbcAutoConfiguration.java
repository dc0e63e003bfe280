package dev.inlay.spring.internal.r2dbc;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;

/**
 * Offers Spring Boot's {@code ConnectionFactory} to an application that has an address for R2DBC, but shows no sign of using it: Docker
 * Compose and Testcontainers give one to every application. It comes last, so that the {@code DataSource} does not back off and no health
 * indicator appears, and it is created only if a bean asks for it.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@Conditional(BootR2dbc.OnAddress.class)
@ConditionalOnMissingBean(name = InlayLazyR2dbcAutoConfiguration.BEAN)
@Import({BootR2dbc.class, InlayLazyR2dbcAutoConfiguration.LazyBeans.class})
public class InlayLazyR2dbcAutoConfiguration {

    /** Spring Boot's bean has this name, which applications also give to those for RabbitMQ, JMS or Redis. */
    static final String BEAN = "connectionFactory";

    /** Whether the bean is only offered. Inlay does not create such a bean, because there may be no driver for its address. */
    public static boolean isOffered(ConfigurableListableBeanFactory beans, String name) {
        // Not by an attribute of the bean's definition, which ahead-of-time processing would drop.
        return name.equals(BEAN) && beans.containsBeanDefinition(InlayLazyR2dbcAutoConfiguration.class.getName());
    }

    static final class LazyBeans implements ImportBeanDefinitionRegistrar {

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            for (String name : registry.getBeanDefinitionNames()) {
                BeanDefinition definition = registry.getBeanDefinition(name);
                if (isOfBootR2dbc(definition)) {
                    definition.setLazyInit(true);
                }
            }
        }

        private static boolean isOfBootR2dbc(BeanDefinition definition) {
            MethodMetadata method = definition instanceof AnnotatedBeanDefinition annotated
                    ? annotated.getFactoryMethodMetadata()
                    : null;
            return method != null
                    && method.getDeclaringClassName()
                            .matches("org\\.springframework\\.boot\\..*r2dbc.*\\.ConnectionFactory.*");
        }
    }
}
