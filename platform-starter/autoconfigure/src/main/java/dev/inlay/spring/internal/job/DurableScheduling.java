package dev.inlay.spring.internal.job;

import dev.inlay.job.Durable;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;

/** Spring's processor of {@code @Scheduled}, which leaves the methods with {@link Durable @Durable} to Inlay but still lists them. */
public final class DurableScheduling extends ScheduledAnnotationBeanPostProcessor {

    private final List<ScheduledTask> durable = new CopyOnWriteArrayList<>();
    private final Set<Method> skipped = ConcurrentHashMap.newKeySet();
    private final Set<Method> registered = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ApplicationContext context;
    private volatile boolean isRefreshed;

    @Override
    protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
        if (!AnnotatedElementUtils.hasAnnotation(method, Durable.class)) {
            super.processScheduled(scheduled, method, bean);
        } else if (isRefreshed) {
            checkRegistered(method);
        } else {
            skipped.add(method);
        }
    }

    /** Notes that the method is a job method. */
    public void register(Method method) {
        registered.add(method);
    }

    @Override
    public void setApplicationContext(ApplicationContext context) {
        super.setApplicationContext(context);
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event instanceof ContextRefreshedEvent
                && event.getApplicationContext().equals(context)) {
            isRefreshed = true;
            skipped.forEach(this::checkRegistered);
        }
        super.onApplicationEvent(event);
    }

    /** Spring looks at each instance, but Inlay only at the types of the beans at the start. Neither would run a method that those types hide. */
    private void checkRegistered(Method method) {
        if (registered.stream()
                .noneMatch(known -> known.getName().equals(method.getName())
                        && known.getDeclaringClass().isAssignableFrom(method.getDeclaringClass()))) {
            throw new IllegalStateException(
                    "The method " + method.getDeclaringClass().getSimpleName() + "." + method.getName()
                            + " with @Durable and @Scheduled would never run, because the class of its bean is not known at the start (cure: declare the bean with its class instead of an interface, or create it without @Lazy and without a FactoryBean)");
        }
    }

    /** Shows a task in {@code /actuator/scheduledtasks}. */
    public void list(ScheduledTask task) {
        durable.add(task);
    }

    @Override
    public Set<ScheduledTask> getScheduledTasks() {
        Set<ScheduledTask> all = new LinkedHashSet<>(super.getScheduledTasks());
        all.addAll(durable);
        return all;
    }
}
