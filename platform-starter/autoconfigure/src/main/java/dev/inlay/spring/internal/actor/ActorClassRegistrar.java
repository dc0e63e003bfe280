package dev.inlay.spring.internal.actor;

import dev.inlay.actor.Actor;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.spring.internal.AnnotatedTypes;
import dev.inlay.spring.internal.call.ActorClasses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Detects the {@link Actor} classes of the application and registers an {@link ActorClass} bean for each of them. The actors
 * themselves are not beans.
 */
public final class ActorClassRegistrar implements ImportBeanDefinitionRegistrar {

    private static final Logger LOG = LoggerFactory.getLogger(ActorClassRegistrar.class);

    private final AnnotatedTypes types;

    /** Called by Spring. */
    public ActorClassRegistrar(BeanFactory beanFactory, Environment environment, ResourceLoader resourceLoader) {
        this.types = new AnnotatedTypes(beanFactory, environment, resourceLoader);
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        types.find(Actor.class, type -> !type.isInterface()).forEach(type -> {
            warnIfBean(type.getName(), registry);
            RootBeanDefinition definition = new RootBeanDefinition(ActorClasses.class);
            definition.setTargetType(ActorClass.class);
            definition.setResolvedFactoryMethod(ClassUtils.getMethod(ActorClasses.class, "of", (Class<?>[]) null));
            definition.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            // By name: code that ahead-of-time processing generates cannot refer to a class that is not public.
            definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type.getName());
            // Actors are initialized under the name of their class. Spring 6 remembers by name that a bean needs no
            // proxy.
            registry.registerBeanDefinition(type.getName() + ".actorClass", definition);
        });
    }

    /** No error, because such a bean does no harm if it is lazy or needs only other beans. */
    private static void warnIfBean(String type, BeanDefinitionRegistry registry) {
        for (String bean : registry.getBeanDefinitionNames()) {
            if (type.equals(registry.getBeanDefinition(bean).getBeanClassName())) {
                LOG.warn(
                        "The actor class {} is also the bean '{}', which is no actor and cannot get an ActorState or ActorContext"
                                + " (cure: remove @Component or @Service from the class, and call it with ActorClient)",
                        type,
                        bean);
            }
        }
    }
}
