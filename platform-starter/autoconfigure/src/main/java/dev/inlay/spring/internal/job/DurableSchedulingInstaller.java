package dev.inlay.spring.internal.job;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** Makes the processor of {@code @EnableScheduling} a {@link DurableScheduling}. Spring has no other way to leave out a method. */
public final class DurableSchedulingInstaller implements BeanFactoryPostProcessor {

    private static final String CONFIGURATION = "org.springframework.scheduling.annotation.SchedulingConfiguration";

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (!beans.containsBeanDefinition(CONFIGURATION)) {
            return;
        }
        // The name of the processor differs between the generations of Spring.
        for (String name : beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false)) {
            if (beans.containsBeanDefinition(name)
                    && beans.getBeanDefinition(name) instanceof RootBeanDefinition definition
                    && CONFIGURATION.equals(definition.getFactoryBeanName())) {
                // In place, because the position of the definition decides on the order among the processors.
                definition.setFactoryBeanName(null);
                definition.setFactoryMethodName(null);
                definition.setResolvedFactoryMethod(null);
                definition.setBeanClass(DurableScheduling.class);
                definition.setTargetType(DurableScheduling.class);
            }
        }
    }
}
