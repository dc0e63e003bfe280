package dev.inlay.spring.internal.redis;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.redis.internal.RedisBrokerFactory;
import dev.inlay.component.redis.internal.RedisClusterStoreFactory;
import dev.inlay.component.redis.internal.RedisConfigurationStoreFactory;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisLockStoreFactory;
import dev.inlay.component.redis.internal.RedisStateStoreFactory;
import dev.inlay.internal.lock.LazyLockStore;
import dev.inlay.internal.lock.LockBlock;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.store.StoreChoice;
import io.lettuce.core.resource.ClientResources;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for Redis components, which use the {@link ClientResources} of the
 * application. If the application has a Redis connection, it also becomes the default state store and, in a deployed container, the default
 * broker.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration",
            "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration"
        })
@ConditionalOnClass({ClientResources.class, RedisConnectionSettings.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayRedisAutoConfiguration {

    private static final ResourceSource SOURCE =
            ResourceSource.of("the application's Redis connection, spring.data.redis");

    @Bean
    @ConditionalOnMissingBean
    RedisStateStoreFactory inlayRedisStateStoreFactory(
            ObjectProvider<ClientResources> resources, ObjectProvider<RedisConnectionSettings> defaultConnection) {
        return RedisStateStoreFactory.sharing(resources.getIfUnique(), defaultConnection.getIfUnique());
    }

    @Bean
    @ConditionalOnMissingBean
    RedisBrokerFactory inlayRedisBrokerFactory(
            ObjectProvider<ClientResources> resources, ObjectProvider<RedisConnectionSettings> defaultConnection) {
        return RedisBrokerFactory.sharing(resources.getIfUnique(), defaultConnection.getIfUnique());
    }

    @Bean
    @ConditionalOnMissingBean
    RedisLockStoreFactory inlayRedisLockStoreFactory(
            ObjectProvider<ClientResources> resources, ObjectProvider<RedisConnectionSettings> defaultConnection) {
        return RedisLockStoreFactory.sharing(resources.getIfUnique(), defaultConnection.getIfUnique());
    }

    @Bean
    @ConditionalOnMissingBean
    RedisConfigurationStoreFactory inlayRedisConfigurationStoreFactory(
            ObjectProvider<ClientResources> resources, ObjectProvider<RedisConnectionSettings> defaultConnection) {
        return RedisConfigurationStoreFactory.sharing(resources.getIfUnique(), defaultConnection.getIfUnique());
    }

    @Bean
    ComponentFactory inlayRedisClusterStoreFactory(
            ObjectProvider<ClientResources> resources, ObjectProvider<RedisConnectionSettings> defaultConnection) {
        return RedisClusterStoreFactory.sharing(resources.getIfUnique(), defaultConnection.getIfUnique());
    }

    @Bean
    @ConditionalOnMissingBean
    @Conditional(OnRedisAddressCondition.class)
    RedisConnectionSettings inlayRedisConnectionSettings(Environment environment, ObjectProvider<SslBundles> bundles) {
        return RedisConnectionProperties.of(environment).settings(bundles.getIfAvailable());
    }

    @Bean
    RedisCacheCheck inlayRedisCacheCheck(StoreChoice choice, ListableBeanFactory beans) {
        return new RedisCacheCheck(choice, beans);
    }

    @Bean
    @ConditionalOnMissingBean(name = "inlayRedisDefaultStore")
    InlayRuntimeCustomizer inlayRedisDefaultStore(
            ObjectProvider<RedisConnectionSettings> connection,
            InlayProperties properties,
            StoreChoice choice,
            RedisCacheCheck check) {
        // Optional, because the application did not configure a state store. The connection is retried until it
        // succeeds.
        ComponentManifest store = ComponentManifest.of(
                        properties.state().defaultStore(),
                        "state.redis",
                        "v1",
                        check.addTo(properties.state().metadata()),
                        SOURCE)
                .withIgnoreErrors(true);
        return asDefault(store, connection, choice);
    }

    @Bean
    @ConditionalOnMissingBean(name = "inlayRedisDefaultLockStore")
    InlayRuntimeCustomizer inlayRedisDefaultLockStore(
            ObjectProvider<RedisConnectionSettings> connection, StoreChoice choice, RedisCacheCheck check) {
        ComponentManifest store = ComponentManifest.of(
                        LockBlock.DEFAULT_STORE,
                        "lock.redis",
                        "v1",
                        check.addTo(Map.of(LazyLockStore.FIELD, "true")),
                        SOURCE)
                .withIgnoreErrors(true);
        return asDefault(store, connection, choice);
    }

    /** Where applications can share a file, that comes first, because each may have a Redis of its own there. */
    @Bean
    @ConditionalOnMissingBean(name = "inlayRedisDefaultBroker")
    InlayRuntimeCustomizer inlayRedisDefaultBroker(
            ObjectProvider<RedisConnectionSettings> connection,
            InlayProperties properties,
            Environment environment,
            StoreChoice choice,
            RedisCacheCheck check) {
        ComponentManifest broker = ComponentManifest.of(
                        RuntimePropertiesMapper.DEFAULT_BROKER, "pubsub.redis", "v1", check.addTo(Map.of()), SOURCE)
                .withIgnoreErrors(true);
        boolean isFileFirst = new RuntimePropertiesMapper(properties, environment, choice).isEmbeddedBrokerEnabled();
        return isFileFirst ? builder -> {} : asDefault(broker, connection, choice);
    }

    private static InlayRuntimeCustomizer asDefault(
            ComponentManifest component, ObjectProvider<RedisConnectionSettings> connection, StoreChoice choice) {
        return choice.allowsOtherDefaults()
                ? builder -> connection.ifUnique(settings -> builder.defaultComponent(component))
                : builder -> {};
    }
}
