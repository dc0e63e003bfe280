package dev.inlay.spring.internal.actor;

import dev.inlay.actor.Actor;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Timer;
import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Warns of reminders and timers on beans that are not actors. */
final class IgnoredTriggers {

    private static final Logger LOG = LoggerFactory.getLogger(IgnoredTriggers.class);

    private IgnoredTriggers() {}

    static void warn(ConfigurableListableBeanFactory beans) {
        for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type =
                    ScopedProxyUtils.isScopedTarget(bean) ? null : AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null) {
                check(bean, ClassUtils.getUserClass(type));
            }
        }
    }

    private static void check(String bean, Class<?> type) {
        if (type.isAnnotationPresent(Actor.class)) {
            return;
        }
        try {
            ReflectionUtils.doWithMethods(type, method -> check(bean, method), ReflectionUtils.USER_DECLARED_METHODS);
        } catch (IllegalStateException | LinkageError e) {
            // A class can have methods for optional libraries.
            LOG.debug("The methods of {} cannot be read", type.getName(), e);
        }
    }

    private static void check(String bean, Method method) {
        boolean isReminder = method.isAnnotationPresent(Reminder.class);
        if (isReminder || method.isAnnotationPresent(Timer.class)) {
            LOG.warn(
                    "@{} has no effect on the method {} of the bean '{}' (expected: a method of an @Actor class, or @Job on a bean)",
                    isReminder ? "Reminder" : "Timer",
                    method.getName(),
                    bean);
        }
    }
}
