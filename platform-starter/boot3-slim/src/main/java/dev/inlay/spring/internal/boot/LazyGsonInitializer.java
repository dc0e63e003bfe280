package dev.inlay.spring.internal.boot;

import java.util.List;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.gson.GsonBuilderCustomizer;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Makes Spring Boot's beans for Gson lazy. gRPC brings that library, so Spring Boot 3.5 would set it up in every application. If the
 * application configures Gson, they stay as they are, so that a mistake still stops the start.
 */
final class LazyGsonInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String CONFIGURATION = "org.springframework.boot.autoconfigure.gson.GsonAutoConfiguration";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        context.addBeanFactoryPostProcessor(beans -> makeLazy(beans, context.getEnvironment()));
    }

    private static void makeLazy(ConfigurableListableBeanFactory beans, Environment environment) {
        List<String> names = List.of("gson", "gsonBuilder");
        if (names.stream().allMatch(name -> isOfSpringBoot(beans, name)) && !isConfigured(beans, environment)) {
            names.forEach(name -> beans.getBeanDefinition(name).setLazyInit(true));
        }
    }

    private static boolean isOfSpringBoot(ConfigurableListableBeanFactory beans, String name) {
        BeanDefinition definition = beans.containsBeanDefinition(name) ? beans.getBeanDefinition(name) : null;
        return definition != null && CONFIGURATION.equals(definition.getFactoryBeanName());
    }

    private static boolean isConfigured(ConfigurableListableBeanFactory beans, Environment environment) {
        // One customizer is Spring Boot's.
        return beans.getBeanNamesForType(GsonBuilderCustomizer.class, true, false).length > 1
                || Binder.get(environment)
                        .bind("spring.gson", Bindable.mapOf(String.class, Object.class))
                        .isBound();
    }
}
