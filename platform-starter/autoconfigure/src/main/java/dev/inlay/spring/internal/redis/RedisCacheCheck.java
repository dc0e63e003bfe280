package dev.inlay.spring.internal.redis;

import dev.inlay.InlayRuntime;
import dev.inlay.component.Component;
import dev.inlay.component.redis.internal.DurabilityCheck;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.spring.internal.store.StorageUse.Kind;
import dev.inlay.spring.internal.store.StoreChoice;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Keeps data out of a Redis that Inlay has chosen by itself and that is set up as a cache. Its components refuse writes, and an application
 * whose beans would write does not start.
 */
record RedisCacheCheck(StoreChoice choice, ListableBeanFactory beans) implements SmartInitializingSingleton {

    /** Spring Boot's classes for Testcontainers and Docker Compose, which are not public. */
    private static final Pattern SERVICE_CONNECTION =
            Pattern.compile("Redis(Container|DockerCompose)ConnectionDetails");

    /** A Redis that is down does not stop the start. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The metadata of a default component. */
    Map<String, String> addTo(Map<String, String> metadata) {
        if (choice.isDevelopment() || choice.cluster() == Store.REDIS || isServiceConnection()) {
            return metadata;
        }
        Map<String, String> all = new HashMap<>(metadata);
        all.put(DurabilityCheck.FIELD, "true");
        return all;
    }

    private boolean isServiceConnection() {
        return Stream.of(beans.getBeanNamesForType(ConnectionDetails.class, true, false))
                .flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .anyMatch(
                        type -> SERVICE_CONNECTION.matcher(type.getSimpleName()).matches());
    }

    @Override
    public void afterSingletonsInstantiated() {
        RedisConnectionSettings connection =
                beans.getBeanProvider(RedisConnectionSettings.class).getIfUnique();
        InlayRuntime runtime = connection == null
                ? null
                : beans.getBeanProvider(InlayRuntime.class).getIfAvailable();
        if (connection == null
                || runtime == null
                || !writesToDefault(runtime.client(LazyWorkflows.class).context())) {
            return;
        }
        String refusal = DurabilityCheck.refusalOf(connection, TimeSource.system())
                .timeout(TIMEOUT, TimeSource.system().scheduler())
                .onErrorComplete()
                .block();
        if (refusal != null) {
            throw new DataLocationException(refusal, DurabilityCheck.CONSENT);
        }
    }

    /** Asks for the use last, because that reads class files. */
    private boolean writesToDefault(BlockContext context) {
        ComponentLookup components = context.components();
        boolean keepsBackgroundWork =
                isChecked(new ActorStore(components, context.actors().defaultStore()).find())
                        && context.scheduler().addresses().isEmpty();
        return (hasOnlyDefault(components, StateStore.class) && choice.use().has(Kind.STATE))
                || (keepsBackgroundWork && choice.use().has(Kind.BACKGROUND))
                || (hasOnlyDefault(components, MessageBroker.class)
                        && choice.use().has(Kind.EVENTS))
                || (hasOnlyDefault(components, LockStore.class) && choice.use().has(Kind.LOCKS));
    }

    /** Beside a component of the user, the beans do not show which one they use. */
    private static boolean hasOnlyDefault(ComponentLookup components, Class<? extends Component> kind) {
        return components.all(kind).size() == 1
                && isChecked(components.all(kind).getFirst());
    }

    private static boolean isChecked(@Nullable ComponentHandle<?> component) {
        return component != null && component.context().metadata().flag(DurabilityCheck.FIELD);
    }
}
