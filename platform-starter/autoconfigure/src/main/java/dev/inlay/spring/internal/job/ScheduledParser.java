package dev.inlay.spring.internal.job;

import dev.inlay.internal.support.ErrorMessages;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/** Lets Spring read one {@code @Scheduled}, so that the rules are those of its version. Without a scheduler, it runs nothing. */
final class ScheduledParser extends ScheduledAnnotationBeanPostProcessor {

    /** For a reactive method, Spring would need the bean and call it. */
    private static final Method STAND_IN = ClassUtils.getMethod(Runnable.class, "run");

    private ScheduledParser() {}

    /**
     * Null if the schedule is disabled.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    static @Nullable ScheduledTask parse(Scheduled scheduled, Runnable action, StringValueResolver texts) {
        ScheduledParser parser = new ScheduledParser();
        parser.setEmbeddedValueResolver(texts);
        try {
            parser.processScheduled(scheduled, STAND_IN, action);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(ErrorMessages.of(e).replaceFirst("^.*?'run': ", ""), e);
        }
        return parser.getScheduledTasks().stream().findFirst().orElse(null);
    }

    @Override
    protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
        return (Runnable) target;
    }
}
