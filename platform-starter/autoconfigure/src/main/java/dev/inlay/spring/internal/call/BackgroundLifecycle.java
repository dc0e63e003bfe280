package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.NamedContext;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.spring.BackgroundProperties;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.LateLookup;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import io.micrometer.tracing.Tracer;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/** Keeps an application with background methods running. An application without any loads nothing else for them. */
public final class BackgroundLifecycle
        implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent>, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundLifecycle.class);

    private final ApplicationContext context;
    private final InlayProperties properties;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable BackgroundMethods methods;
    private volatile boolean isRunning;

    public BackgroundLifecycle(ApplicationContext context, InlayProperties properties) {
        this.context = context;
        this.properties = properties;
    }

    /** What the properties name of a caller's context. */
    public static StoredContext storedContext(BackgroundProperties.Context names, BeanFactory beans) {
        if (names.mdc().isEmpty()
                && names.baggage().isEmpty()
                && names.threadLocals().isEmpty()) {
            return StoredContext.NONE;
        }
        CallerContext.load();
        return new NamedContext(
                names.mdc(),
                names.baggage(),
                names.threadLocals(),
                names.maxSize().toBytes(),
                new LateLookup<>(() -> beans.getBeanProvider(Tracer.class).getIfUnique(() -> Tracer.NOOP)));
    }

    synchronized BackgroundMethods methods() {
        BackgroundMethods known = methods;
        if (known == null) {
            known = new BackgroundMethods(context, properties);
            methods = known;
        }
        return known;
    }

    /** Null unless the application has background methods. */
    @Nullable RunSupervisor supervisor() {
        BackgroundMethods known = methods;
        return known == null ? null : known.supervisor();
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        Environment environment = context.getEnvironment();
        if (methods == null
                || !context.equals(event.getApplicationContext())
                || environment.containsProperty("local.server.port")
                || event.getSpringApplication().isKeepAlive()) {
            return;
        }
        if (properties.cluster().role() == InlayProperties.Cluster.Role.CLIENT) {
            // It has no background work to stay for.
            return;
        }
        if (properties.background().keepAlive()) {
            Thread thread = new Thread(this::awaitClose, "inlay-keep-alive");
            thread.setDaemon(false);
            thread.start();
        }
    }

    private void awaitClose() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void start() {
        StoredContext stored = context.getBean(StoredContext.class);
        if (!stored.equals(StoredContext.NONE) && stored instanceof NamedContext named) {
            check(named);
        }
        isRunning = true;
    }

    /** Work would silently run without the value, as for the wrong tenant. */
    private static void check(NamedContext named) {
        if (!named.unknownThreadLocals().isEmpty()) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.background.context.thread-locals",
                    named.unknownThreadLocals(),
                    "No accessor has such a key. Call ContextRegistry.getInstance().registerThreadLocalAccessor in the main method or while a bean is created.");
        } else if (!named.baggage().isEmpty()
                && Tracer.NOOP.equals(named.tracer().get())) {
            LOG.warn(
                    "inlay.background.context.baggage has no effect, because the application has no tracer (cure: add a bridge of Micrometer Tracing)");
        }
    }

    @Override
    public void stop() {
        isRunning = false;
        BackgroundMethods known = methods;
        if (known != null) {
            known.close();
        }
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** It needs the state store. */
    @Override
    public int getPhase() {
        return LifecyclePhases.DATABASE;
    }

    @Override
    public void destroy() {
        closed.countDown();
    }
}
