package dev.inlay.spring.internal.method;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.call.WorkAdmission;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.time.ElasticScheduler;
import dev.inlay.job.Durable;
import dev.inlay.spring.internal.CreatedBeanTypes;
import dev.inlay.spring.internal.MockClasses;
import dev.inlay.spring.internal.VirtualThreads;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Scheduler;

/**
 * Finds the methods of all beans that the runtime calls. Beans are not created for this: a lazy one is created with the first
 * call.
 *
 * <p>Calls start when the application is ready, also without a web server, and in tests.
 */
public final class BeanMethodRegistrar
        implements SmartInitializingSingleton,
                ApplicationListener<AvailabilityChangeEvent<ReadinessState>>,
                DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(BeanMethodRegistrar.class);
    private static final String THREAD_NAME = "inlay-call";

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final ObjectProvider<InlayRuntime> runtime;
    private final List<MethodKind<?>> kinds;
    private final List<MethodKind<?>> found = new ArrayList<>();
    private final Set<Class<?>> searched = new HashSet<>();
    private final Set<Method> added = new HashSet<>();
    private @Nullable Scheduler threads;

    /** @param runtime is used only if there are such methods */
    public BeanMethodRegistrar(
            ConfigurableListableBeanFactory beans,
            Environment environment,
            ObjectProvider<InlayRuntime> runtime,
            List<MethodKind<?>> kinds) {
        this.beans = beans;
        this.environment = environment;
        this.runtime = runtime;
        this.kinds = kinds;
    }

    @Override
    public void afterSingletonsInstantiated() {
        MethodAnnotations annotations = new MethodAnnotations();
        Map<String, Class<?>> mocks = new LinkedHashMap<>();
        for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type =
                    ScopedProxyUtils.isScopedTarget(bean) ? null : AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null) {
                searched.add(ClassUtils.getUserClass(type));
                for (MethodKind<?> kind : kinds) {
                    if (kind.annotation() == Durable.class && MockClasses.isGenerated(type)) {
                        mocks.put(bean, type);
                    } else if (annotations.mayHave(type, kind.annotation())) {
                        addMethods(bean, type, kind, method -> method);
                    }
                }
            }
        }
        if (!mocks.isEmpty()) {
            addTasksOfMocks(mocks);
        }
        kinds.forEach(MethodKind::checkSettings);
        found.forEach(kind -> kind.register(runtime.getObject()));
        beans.getBeanProvider(CreatedBeanTypes.class, false)
                .ifUnique(created -> created.listen(this::checkHiddenMethods));
    }

    private void addTasksOfMocks(Map<String, Class<?>> mocks) {
        for (MockedBean mock : MockedBean.of(mocks, searched, beans)) {
            kinds.stream()
                    .filter(kind -> kind.annotation() == Durable.class)
                    .forEach(kind -> addMethods(mock.name(), mock.realClass(), kind, mock::counterpartOf));
        }
    }

    private void checkHiddenMethods(Class<?> type) {
        if (searched.contains(type)) {
            return;
        }
        MethodAnnotations annotations = new MethodAnnotations();
        for (MethodKind<?> kind : kinds) {
            if (annotations.has(type, kind.annotation())) {
                annotatedMethods(type, kind.annotation()).keySet().stream()
                        .filter(method -> !isAdded(method, type))
                        .forEach(method -> refuseHidden(method, kind.annotation()));
            }
        }
    }

    private boolean isAdded(Method method, Class<?> type) {
        return added.stream()
                .anyMatch(known -> known.getName().equals(method.getName())
                        && known.getDeclaringClass().isAssignableFrom(type));
    }

    private static void refuseHidden(Method method, Class<?> annotation) {
        String problem = "The method " + method.getDeclaringClass().getSimpleName() + "." + method.getName() + " with @"
                + annotation.getSimpleName()
                + " would never run, because the class of its bean is not known at the start (cure: declare the bean with its class instead of an interface, or create it without @Lazy and without a FactoryBean)";
        throw new IllegalStateException(problem);
    }

    /** Has no effect if other applications can call this one, since the calls have started then. */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (!found.isEmpty() && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            ManagedRuntime.of(runtime.getObject())
                    .startInbound(AppHealth.alwaysHealthy())
                    .subscribe();
        }
    }

    /** @param calledFor gives the method that is called in the place of an annotated one; null leaves that one out */
    private <A extends Annotation> void addMethods(
            String bean, Class<?> type, MethodKind<A> kind, Function<Method, @Nullable Method> calledFor) {
        annotatedMethods(type, kind.annotation()).forEach((method, annotation) -> {
            Method invoked = calledFor.apply(method);
            if (invoked == null) {
                return;
            } else if (!found.contains(kind)) {
                found.add(kind);
            }
            added.add(method);
            BeanMethod called = new BeanMethod(method, invoked, bean, type, kind.annotation(), beans, threads());
            String problem = KotlinMethods.problem(method);
            if (problem != null) {
                throw new InvalidBeanMethodException(called, kind.annotation(), problem);
            }
            kind.add(called, annotation);
        });
    }

    private static <A extends Annotation> Map<Method, A> annotatedMethods(Class<?> type, Class<A> annotation) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<A>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation));
        } catch (IllegalStateException | LinkageError e) {
            // Spring's own classes have methods for optional libraries.
            if (!type.getName().startsWith("org.springframework.")) {
                throw e;
            }
            LOG.debug("The methods of {} cannot be read", type.getName(), e);
            return Map.of();
        }
    }

    private Scheduler threads() {
        if (threads == null) {
            threads = VirtualThreads.orPool(
                    THREAD_NAME,
                    environment,
                    size -> new ElasticScheduler(WorkAdmission.MAX_THREADS, DetachedThreads.factory(THREAD_NAME)));
        }
        return threads;
    }

    @Override
    public void destroy() {
        if (threads != null) {
            threads.dispose();
        }
    }
}
