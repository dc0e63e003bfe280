package dev.inlay.spring.internal.aot;

import dev.inlay.actor.Actor;
import dev.inlay.spring.internal.AnnotatedTypes;
import dev.inlay.spring.invoke.InvokeExchange;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

/** Finds the types of the application that Inlay calls or implements. */
final class ApplicationHintsProcessor implements BeanFactoryInitializationAotProcessor {

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
        // A bean factory without an application context has no environment.
        Environment environment =
                beans.getSingleton("environment") instanceof Environment known ? known : new StandardEnvironment();
        AnnotatedTypes types =
                new AnnotatedTypes(beans, environment, new DefaultResourceLoader(beans.getBeanClassLoader()));
        List<Class<?>> actors = types.find(Actor.class, type -> !type.isAnnotation());
        List<Class<?>> exchanges = types.find(InvokeExchange.class, type -> type.isInterface() && !type.isAnnotation());
        List<Class<?>> beanTypes = Stream.of(beans.getBeanNamesForType(Object.class, true, false))
                .<Class<?>>map(name -> Objects.requireNonNullElse(beans.getType(name, false), Object.class))
                .toList();
        return (generation, code) -> {
            ApplicationHints hints = new ApplicationHints(generation.getRuntimeHints());
            actors.forEach(hints::addActor);
            exchanges.forEach(hints::addExchange);
            beanTypes.forEach(hints::addBean);
        };
    }
}
