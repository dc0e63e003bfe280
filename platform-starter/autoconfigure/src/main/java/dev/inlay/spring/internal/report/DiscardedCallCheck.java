package dev.inlay.spring.internal.report;

import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.ClassUtils;

/**
 * Warns of a statement such as {@code state.save(key, value);}, which compiles and does nothing. It reads only the classes of beans that have
 * one of Inlay's clients in a field.
 */
public final class DiscardedCallCheck implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(DiscardedCallCheck.class);

    private final ListableBeanFactory beans;

    public DiscardedCallCheck(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Set<Class<?>> checked = new LinkedHashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = beans.getType(name, false);
                for (Class<?> each :
                        type == null ? Set.<Class<?>>of() : classesWithClients(ClassUtils.getUserClass(type))) {
                    if (checked.add(each)) {
                        warnOfCallsIn(each);
                    }
                }
            } catch (RuntimeException | LinkageError e) {
                LOG.debug("The class of the bean '{}' cannot be read", name, e);
            }
        }
    }

    /** A class and those of its superclasses that can reach a field with a client. */
    private static Set<Class<?>> classesWithClients(Class<?> type) {
        if (Stream.of("java.", "org.springframework.", "dev.inlay.spring.").anyMatch(type.getName()::startsWith)
                || type.isInterface()) {
            return Set.of();
        }
        Set<Class<?>> classes =
                new LinkedHashSet<>(type.getSuperclass() == null ? Set.of() : classesWithClients(type.getSuperclass()));
        if (!classes.isEmpty() || Stream.of(type.getDeclaredFields()).anyMatch(DiscardedCallCheck::isClient)) {
            classes.add(type);
        }
        return classes;
    }

    private static boolean isClient(Field field) {
        String type = field.getType().getName();
        return type.startsWith("dev.inlay.") && (type.endsWith("Client") || type.endsWith("Inbox"));
    }

    private static void warnOfCallsIn(Class<?> type) {
        for (DiscardedCalls.Call call : DiscardedCalls.in(type)) {
            LOG.warn(
                    "The call of {} in {}{} does nothing, because nobody subscribes to its result"
                            + " (cure: inject the blocking client, or call blocking() on the client first; in reactive code, return the result)",
                    call.method(),
                    type.getName(),
                    call.line() == 0 ? "" : ", line " + call.line() + ",");
        }
    }
}
