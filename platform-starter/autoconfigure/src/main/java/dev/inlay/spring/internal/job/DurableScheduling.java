package dev.inlay.spring.internal.job;

import dev.inlay.job.Durable;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** Spring's processor of {@code @Scheduled}, which leaves the methods with {@link Durable @Durable} to Inlay but still lists them. */
public final class DurableScheduling extends ScheduledAnnotationBeanPostProcessor {

    private final List<ScheduledTask> durable = new CopyOnWriteArrayList<>();
    private final ScheduledTaskRegistrar registrar;

    public DurableScheduling() {
        this(new ScheduledTaskRegistrar());
    }

    private DurableScheduling(ScheduledTaskRegistrar registrar) {
        super(registrar);
        this.registrar = registrar;
    }

    /** Has the application's scheduler and observation registry, once the context is refreshed. */
    public ScheduledTaskRegistrar registrar() {
        return registrar;
    }

    @Override
    protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
        if (!AnnotatedElementUtils.hasAnnotation(method, Durable.class)) {
            super.processScheduled(scheduled, method, bean);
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
