package dev.inlay.spring.internal;

import dev.inlay.InlayRuntime;
import dev.inlay.component.Component;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.LockClient;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.StartProperties;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;

/**
 * Starts the deferred components that the application has code for, so that their faults stop the start. A use that the beans do not
 * show starts its component itself.
 */
public final class UsedComponentsLifecycle implements SmartLifecycle {

    private final ConfigurableListableBeanFactory beans;
    private volatile boolean running;

    public UsedComponentsLifecycle(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void start() {
        running = true;
        InlayProperties properties = beans.getBean(InlayProperties.class);
        if (properties.start().components() != StartProperties.Components.WHEN_NEEDED || properties.isolated()) {
            return;
        }
        InlayRuntime runtime = beans.getBean(InlayRuntime.class);
        boolean usesEvents =
                !runtime.client(RawPublishClient.class).subscriptions().isEmpty()
                        || isInjected(PublishClient.class, BlockingPublishClient.class);
        boolean usesLocks = isInjected(LockClient.class, BlockingLockClient.class);
        Mono.when(
                        usesEvents ? start(runtime, MessageBroker.class) : Mono.empty(),
                        usesLocks ? start(runtime, LockStore.class) : Mono.empty())
                .block();
    }

    private static Mono<Void> start(InlayRuntime runtime, Class<? extends Component> kind) {
        return Mono.when(runtime.client(LazyWorkflows.class).context().components().all(kind).stream()
                .map(ComponentHandle::startIfDeferred)
                .toList());
    }

    /** Whether a bean of the application has got one of the two variants of a client. */
    private boolean isInjected(Class<?> reactive, Class<?> blocking) {
        List<String> clients = Stream.of(reactive, blocking)
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, false)))
                .toList();
        return clients.stream()
                .flatMap(client -> Stream.of(beans.getDependentBeans(client)))
                .anyMatch(user -> !clients.contains(user) && !user.startsWith("inlay"));
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.COMPONENTS + 1;
    }
}
