package dev.inlay.spring.internal.workflow;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.call.WorkAdmission;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.time.ElasticScheduler;
import dev.inlay.internal.workflow.EmbeddedWorker;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkflowEngine;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import dev.inlay.internal.workflow.typed.activity.StopPolicy;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.MockClasses;
import dev.inlay.spring.internal.TestSlices;
import dev.inlay.spring.internal.VirtualThreads;
import dev.inlay.spring.internal.call.BackgroundMethods;
import dev.inlay.spring.internal.call.SpringAnnotations;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.InvalidWorkflowException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Scheduler;

/** Checks the workflow classes and activity beans when all beans exist, and hosts workflows as soon as components and tables can be used. */
final class WorkflowRegistration implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {

    private static final String THREAD_NAME = "inlay-activity";

    private final List<Class<?>> workflows;
    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private @Nullable Scheduler threads;
    private @Nullable EmbeddedWorker worker;
    private volatile boolean isRunning;

    WorkflowRegistration(List<Class<?>> workflows, ConfigurableListableBeanFactory beans, Environment environment) {
        this.workflows = workflows;
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Set<Class<?>> declarations = new LinkedHashSet<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            addDeclarations(beans.getType(name, false), declarations);
        }
        if (workflows.isEmpty() && declarations.isEmpty()) {
            return;
        }
        SliceActivities slice = TestSlices.isSlice(environment) ? new SliceActivities(beans) : null;
        if (slice != null) {
            declarations.addAll(SliceActivities.neededBy(workflows));
        }
        WorkflowClassCheck.checkAll(workflows, beans);
        BackgroundMethods methods = BackgroundMethods.of(beans);
        // The outbox must deliver what was committed before a crash, whether or not a bean uses the client again.
        WorkflowOutbox outbox = beans.getBeanProvider(WorkflowOutbox.class).getIfAvailable();
        Scheduler created = VirtualThreads.orPool(
                THREAD_NAME,
                environment,
                size -> new ElasticScheduler(WorkAdmission.MAX_THREADS, DetachedThreads.factory(THREAD_NAME)));
        threads = created;
        InlayProperties.Workflows settings =
                beans.getBean(InlayProperties.class).workflows();
        worker = beans.getBean(BeanWorkflows.class)
                .worker(
                        workflows,
                        declarations.stream()
                                .map(each -> slice == null || slice.hasCreated(each)
                                        ? activities(each, methods)
                                        : activities(
                                                each, slice.classOf(each), null, () -> slice.create(each), methods))
                                .toList(),
                        queues(),
                        created,
                        new StopPolicy(settings.activityStopTimeout()),
                        outbox);
    }

    private Map<String, QueueSettings> queues() {
        Map<String, QueueSettings> queues = new HashMap<>();
        beans.getBean(InlayProperties.class).workflows().queues().forEach((name, queue) -> {
            try {
                queues.put(name, QueueSettings.of(queue.concurrency(), queue.perKey(), queue.rate()));
            } catch (IllegalArgumentException e) {
                throw new InvalidConfigurationPropertyValueException(
                        "inlay.workflows.queues." + name, queue, e.getMessage());
            }
        });
        return queues;
    }

    private static void addDeclarations(@Nullable Class<?> type, Set<Class<?>> found) {
        if (type == null || type.getName().startsWith("java.")) {
            return;
        }
        // Mockito copies the annotations to the classes that it generates.
        if (type.getDeclaredAnnotation(Activities.class) != null && !MockClasses.isGenerated(type)) {
            found.add(type);
        }
        addDeclarations(type.getSuperclass(), found);
        for (Class<?> implemented : type.getInterfaces()) {
            addDeclarations(implemented, found);
        }
    }

    private ActivityBean activities(Class<?> declaration, BackgroundMethods methods) {
        Object bean = beans.getBeanProvider(declaration).getIfUnique();
        if (bean == null) {
            throw new InvalidWorkflowException(
                    declaration,
                    "several beans have its activities, or a proxy hides the class (expected: one bean, or a @Primary one)");
        }
        return activities(declaration, AopUtils.getTargetClass(bean), bean, () -> bean, methods);
    }

    /** @param existing null if the first call creates the bean */
    private ActivityBean activities(
            Class<?> declaration,
            Class<?> beanClass,
            @Nullable Object existing,
            Supplier<Object> bean,
            BackgroundMethods methods) {
        checkSettings(declaration, beanClass);
        ActivityTransactions transactions =
                beans.getBeanProvider(ActivityTransactions.class).getIfAvailable();
        Map<Method, Optional<ExactlyOnce>> known = new HashMap<>();
        Function<Method, Optional<ExactlyOnce>> once = method -> known.computeIfAbsent(
                method, absent -> Optional.ofNullable(transactions).map(all -> all.of(beanClass, method)));
        return new ActivityBean(declaration, bean, method -> once.apply(method).orElse(null), method -> {
            Method called =
                    AopUtils.isJdkDynamicProxy(existing) ? method : ClassUtils.getMostSpecificMethod(method, beanClass);
            BackgroundMethods.Kind kind = once.apply(method).isPresent()
                    ? BackgroundMethods.Kind.TRANSACTIONAL_ACTIVITY
                    : BackgroundMethods.Kind.OTHER;
            methods.check(
                    existing == null ? beanClass : existing.getClass(),
                    called,
                    problem ->
                            new InvalidWorkflowException(beanClass, "its method " + method.getName() + " " + problem));
            return methods.create(beanClass, method, existing, kind);
        });
    }

    /** The workflow that calls an activity knows only the declaration. */
    private static void checkSettings(Class<?> declaration, Class<?> beanClass) {
        AnnotationReader reader = new SpringAnnotations(text -> text);
        for (Method declared : declaration.getMethods()) {
            Activity own = ClassUtils.getMostSpecificMethod(declared, beanClass).getAnnotation(Activity.class);
            if (own != null && !own.equals(declared.getAnnotation(Activity.class))) {
                throw new InvalidWorkflowException(
                        beanClass,
                        "its method " + declared.getName() + " has @Activity (expected: on the method of "
                                + declaration.getSimpleName() + ", which has @Activities)");
            } else if (reader.find(declaration, declared, Activity.class) == null
                    && reader.find(beanClass, declared, Activity.class) != null) {
                LoggerFactory.getLogger(WorkflowRegistration.class)
                        .warn(
                                "The activity {}.{} ignores the @Activity of another interface of its bean (cure: move it to the type with @Activities)",
                                declaration.getSimpleName(),
                                declared.getName());
            }
        }
    }

    @Override
    public void start() {
        isRunning = true;
        if (worker != null) {
            try {
                WorkflowEngine engine = beans.getBean(InlayRuntime.class)
                        .client(LazyWorkflows.class)
                        .engine();
                engine.guardSteps(BackgroundMethods.of(beans).crashes());
                engine.embed(worker);
            } catch (InlayException e) {
                // As with actors, the rest of the application works, and each call fails with this reason.
                LoggerFactory.getLogger(WorkflowRegistration.class)
                        .warn("The workflows of this application cannot run: {}", e.getMessage());
            }
        }
    }

    /** The runtime has drained the activities by now. Those that are left have not crashed. */
    @Override
    public void stop() {
        if (worker != null) {
            BlockingCalls.await(worker.crashes().close(), "a shutdown", "another thread");
        }
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.DATABASE + 1;
    }

    @Override
    public void destroy() {
        if (worker != null) {
            worker.close();
        }
        if (threads != null) {
            threads.dispose();
        }
    }
}
