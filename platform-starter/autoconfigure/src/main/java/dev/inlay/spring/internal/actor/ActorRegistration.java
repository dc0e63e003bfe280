package dev.inlay.spring.internal.actor;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.ActorType;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.typed.ActorBeans;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.time.ElasticScheduler;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.TestSlices;
import dev.inlay.spring.internal.VirtualThreads;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;

/**
 * Registers the actor classes of the application with the runtime, before it calls the application. Fails the startup if an actor
 * needs a bean that does not exist, except in a test slice, where only the calls of that actor fail.
 */
public final class ActorRegistration implements SmartInitializingSingleton, DisposableBean {

    private static final String THREAD_NAME = "inlay-actor";

    private final List<ActorClass> types;
    private final InlayRuntime runtime;
    private final JsonCodec codec;
    private final InlayProperties.Actors properties;
    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private @Nullable Scheduler threads;

    public ActorRegistration(
            List<ActorClass> types,
            InlayRuntime runtime,
            JsonCodec codec,
            InlayProperties.Actors properties,
            ConfigurableListableBeanFactory beans,
            Environment environment) {
        this.types = types;
        this.runtime = runtime;
        this.codec = codec;
        this.properties = properties;
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void afterSingletonsInstantiated() {
        checkTypes();
        IgnoredTriggers.warn(beans);
        if (types.isEmpty()) {
            return;
        }
        BeanDependencies dependencies = new BeanDependencies(beans);
        if (!TestSlices.isSlice(environment)) {
            types.forEach(type -> type.dependencies().forEach(dependencies::resolve));
            ActorClassCheck check = new ActorClassCheck(beans, dependencies);
            types.forEach(type -> check.check(type.type()));
        }
        Scheduler created = VirtualThreads.orPool(
                THREAD_NAME, environment, size -> new ElasticScheduler(size, DetachedThreads.factory(THREAD_NAME)));
        threads = created;
        ActorBeans host = new ActorBeans(
                types, runtime.client(RawActorClient.class), codec, dependencies, created, runtime::client);
        runtime.client(ActorRegistry.class)
                .register(types.stream().map(this::settings).toList(), host);
    }

    private void checkTypes() {
        Set<String> known = types.stream().map(ActorClass::name).collect(Collectors.toSet());
        properties.types().keySet().forEach(name -> {
            if (!known.contains(name)) {
                throw new InvalidConfigurationPropertyValueException(
                        "inlay.actors.types." + name, name, "The application has only these actor types: " + known);
            }
        });
    }

    /** The properties of the type come first, then the annotation, then the properties of all types. */
    private ActorType settings(ActorClass type) {
        ActorType settings =
                type.settings(properties.idleTimeout(), properties.drainTimeout(), properties.callTimeout());
        InlayProperties.ActorSettings own = properties.types().get(type.name());
        return own == null
                ? settings
                : new ActorType(
                        settings.name(),
                        own.idleTimeout() == null ? settings.idleTimeout() : own.idleTimeout(),
                        own.drainTimeout() == null ? settings.drainTimeout() : own.drainTimeout(),
                        settings.maxCallDepth(),
                        own.callTimeout() == null ? settings.callTimeout() : own.callTimeout());
    }

    @Override
    public void destroy() {
        if (threads != null) {
            threads.dispose();
        }
    }
}
