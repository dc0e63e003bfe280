package dev.inlay.spring.internal.call;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.ConnectionShare;
import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.call.MethodLimits;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.call.WorkAdmission;
import dev.inlay.internal.call.WorkerLimit;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.activity.SideStore;
import dev.inlay.spring.BackgroundProperties;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.VirtualThreads;
import java.lang.reflect.Method;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/** Creates the background methods of an application, with what they share. Only for the thread that starts the application. */
public final class BackgroundMethods {

    private final BackgroundProperties settings;
    private final boolean hasVirtualThreads;
    private final WorkAdmission admission;
    private final @Nullable WorkerLimit jobWorkers;
    private final CrashGuard crashes;
    private final RunSupervisor supervisor;
    private final StoredContext stored;
    private final StringValueResolver texts;
    private final @Nullable ConnectionShares connections;

    /** The kinds of methods that differ in their limits or their transactions. */
    public enum Kind {
        JOB,
        DURABLE_JOB,
        TRANSACTIONAL_ACTIVITY,
        OTHER
    }

    BackgroundMethods(ApplicationContext context, InlayProperties properties) {
        BlockContext runtime =
                context.getBean(InlayRuntime.class).client(LazyWorkflows.class).context();

        CallerContext.load();
        this.settings = properties.background();
        this.hasVirtualThreads = VirtualThreads.areEnabled(context.getEnvironment());
        this.admission = new WorkAdmission(runtime.time());
        Integer workers = properties.jobs().workers();
        this.jobWorkers = workers == null ? null : new WorkerLimit(workers);
        this.crashes = new CrashGuard(
                SideStore.unobserved(runtime, CrashGuard.KIND, CrashCounter.MEMORY),
                runtime.time(),
                !properties.isolated());
        this.texts = new EmbeddedValueResolver(((ConfigurableApplicationContext) context).getBeanFactory());
        this.stored = context.getBean(StoredContext.class);
        this.connections = context.getBeanProvider(ConnectionShares.class).getIfAvailable();
        this.supervisor = new RunSupervisor(runtime.time());
        // In virtual time, work that is held back would wait for the test to advance the clock.
        if (connections != null && runtime.time().uncontrolled() == runtime.time()) {
            connections.reportLoadTo(admission);
        }
    }

    public static BackgroundMethods of(BeanFactory beans) {
        return beans.getBean(BackgroundLifecycle.class).methods();
    }

    /**
     * Refuses a method that a proxy cannot intercept.
     *
     * @param exposed the class of the object that is called
     * @param refusal creates the exception for a problem
     */
    public void check(Class<?> exposed, Method method, Function<String, RuntimeException> refusal) {
        String problem = ProxyCheck.problem(exposed, method);
        if (problem != null) {
            throw refusal.apply(problem);
        }
    }

    /** @param bean null if it does not exist yet */
    public BackgroundMethod create(Class<?> beanClass, Method method, @Nullable Object bean, Kind kind) {
        ProxyAdvice advice = new ProxyAdvice(beanClass, method, kind == Kind.DURABLE_JOB);
        if (bean != null) {
            advice.prepare(bean, kind == Kind.TRANSACTIONAL_ACTIVITY);
        }
        ReturnStyle style = BeanInvoker.styleOf(method);
        boolean isReactive = style.isReactive();
        boolean takesThread = !isReactive && !hasVirtualThreads && !advice.isAsync() && style != ReturnStyle.STAGE;
        // A call in the queue of an executor needs no connection yet, and the tasks before it may wait for one.
        ConnectionShare share = connections == null || advice.isAsync() ? null : connections.of(beanClass, method);
        MethodLimits limits = new MethodLimits(
                ClassUtils.getUserClass(beanClass).getSimpleName() + "." + method.getName(),
                isReactive
                        ? Integer.MAX_VALUE
                        : Math.min(settings.concurrency(), ResilienceAdvice.concurrencyLimit(beanClass, method, texts)),
                takesThread,
                share,
                kind == Kind.JOB || kind == Kind.DURABLE_JOB ? jobWorkers : null);
        return new BackgroundMethod(limits, advice, admission, stored, crashes, supervisor);
    }

    public CrashGuard crashes() {
        return crashes;
    }

    RunSupervisor supervisor() {
        return supervisor;
    }

    void close() {
        BlockingCalls.await(crashes.close(), "a shutdown", "another thread");
    }
}
