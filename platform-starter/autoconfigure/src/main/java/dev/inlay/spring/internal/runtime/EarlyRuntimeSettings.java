package dev.inlay.spring.internal.runtime;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.redis.internal.RedisConfigurationStoreFactory;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.kubernetes.ControlPlaneConnection;
import dev.inlay.spring.internal.kubernetes.InlayKubernetesAutoConfiguration;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.redis.OnRedisAddressCondition;
import dev.inlay.spring.internal.redis.RedisConnectionProperties;
import dev.inlay.spring.internal.start.AppIdentityResolver;
import dev.inlay.spring.internal.store.ApplicationPostgres;
import dev.inlay.spring.internal.store.DefaultConnectionFactory;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** What the auto-configurations will tell the runtime about its components, as far as properties say it: no bean exists yet. */
public final class EarlyRuntimeSettings implements AutoCloseable {

    private final ConfigurableEnvironment environment;
    private final SpringApplication application;
    private @Nullable ControlPlaneConnection controlPlane;

    public EarlyRuntimeSettings(ConfigurableEnvironment environment, SpringApplication application) {
        this.environment = environment;
        this.application = application;
    }

    /** A builder from the current properties. In Kubernetes, the first call blocks until the operator has sent the manifests. */
    public RuntimeBuilder runtimeBuilder() {
        // A property may have a placeholder that cannot be resolved yet. The application context reports what is still
        // wrong then.
        InlayProperties properties = Binder.get(environment)
                .bindOrCreate("inlay", Bindable.of(InlayProperties.class), new IgnoreErrorsBindHandler());
        AppIdentity app = new AppIdentityResolver(environment, sources()).resolve(properties);
        RuntimeBuilder builder = new RuntimePropertiesMapper(properties, environment).runtimeBuilder(app, factories());
        if (!properties.kubernetes().enabled()) {
            return builder;
        }
        ModuleCheck.requireKubernetes();
        if (controlPlane == null) {
            controlPlane = new ControlPlaneConnection(
                    new InlayKubernetesAutoConfiguration().inlayControlPlane(properties, app, environment));
        }
        return controlPlane.membership().applyTo(builder);
    }

    /** The classes from which the app id can be derived. */
    private ListableBeanFactory sources() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        for (Object source : application.getAllSources()) {
            if (source instanceof Class<?> type) {
                beans.registerBeanDefinition(type.getName(), new RootBeanDefinition(type));
            }
        }
        return beans;
    }

    /** The factories of stores that use the application's own server if their manifest names none. */
    private List<ComponentFactory> factories() {
        List<ComponentFactory> factories = new ArrayList<>();
        ClassLoader classes = application.getClassLoader();
        if (ClassUtils.isPresent(ModuleCheck.REDIS, classes)
                && ClassUtils.isPresent(ModuleCheck.LETTUCE, classes)
                && OnRedisAddressCondition.hasAddress(environment)) {
            RedisConnectionProperties redis = RedisConnectionProperties.of(environment);
            // An SSL bundle is a bean.
            if (redis.ssl().bundle() == null) {
                factories.add(RedisConfigurationStoreFactory.sharing(null, redis.settings(null)));
            }
        }
        if (ClassUtils.isPresent(InlayPostgresAutoConfiguration.CONFIGURATION_FACTORY, classes)) {
            factories.add(DefaultConnectionFactory.of(
                    InlayPostgresAutoConfiguration.CONFIGURATION_FACTORY,
                    classes,
                    () -> new ApplicationPostgres(environment)));
        }
        return factories;
    }

    /** Closes the connection to the control plane. */
    @Override
    public void close() {
        if (controlPlane != null) {
            controlPlane.destroy();
        }
    }
}
