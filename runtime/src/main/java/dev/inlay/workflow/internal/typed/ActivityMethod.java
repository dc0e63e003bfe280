package dev.inlay.workflow.internal.typed;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.time.Durations;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.InvalidWorkflowException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A method of a type with {@link Activities}.
 *
 * @param appId where it runs if this application has no bean for it; empty if it must have one
 */
record ActivityMethod(
        String name,
        String appId,
        Signature signature,
        int attempts,
        Backoff backoff,
        List<Class<? extends Throwable>> noRetryFor,
        @Nullable Duration timeout,
        @Nullable Duration heartbeatTimeout) {

    /** By {@link Signature#keyOf}. */
    static Map<String, ActivityMethod> allOf(Class<?> declaration) {
        Activities activities = Objects.requireNonNull(declaration.getAnnotation(Activities.class));
        Catalog.checkAllowsProxy(declaration);
        Map<String, ActivityMethod> all = new HashMap<>();
        for (Method method : declaration.getMethods()) {
            if (!method.isSynthetic() && !Modifier.isStatic(method.getModifiers()) && !isOfObject(method)) {
                all.put(Signature.keyOf(method), of(declaration, activities, method));
            }
        }
        for (Method method : declaration.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Activity.class)
                    && !method.isSynthetic()
                    && !all.containsKey(Signature.keyOf(method))) {
                throw new InvalidWorkflowException(
                        declaration,
                        "its method " + method.getName()
                                + " has @Activity (expected: a public method that is not static)");
            }
        }
        if (all.isEmpty()) {
            throw new InvalidWorkflowException(declaration, "it has no activity (expected: public methods)");
        }
        return all;
    }

    /** For the activities of Inlay itself. */
    static ActivityMethod named(Class<?> declaration, String method) {
        return allOf(declaration).values().stream()
                .filter(each -> each.signature().method().getName().equals(method))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isOfObject(Method method) {
        return Stream.of(Object.class.getMethods())
                .anyMatch(each -> each.getName().equals(method.getName())
                        && Arrays.equals(each.getParameterTypes(), method.getParameterTypes()));
    }

    private static ActivityMethod of(Class<?> declaration, Activities activities, Method method) {
        Activity settings = Objects.requireNonNullElseGet(method.getAnnotation(Activity.class), Defaults::annotation);
        String prefix = activities.value().isEmpty() ? declaration.getSimpleName() : activities.value();
        Signature signature = Signature.of(declaration, method);
        try {
            if (settings.attempts() < 1) {
                throw new IllegalArgumentException("attempts is " + settings.attempts() + " (expected: at least 1)");
            }
            Duration first = duration("backoff", settings.backoff());
            Duration longest = duration("maxBackoff", settings.maxBackoff());
            return new ActivityMethod(
                    settings.value().isEmpty() ? prefix + "." + method.getName() : settings.value(),
                    activities.appId(),
                    signature,
                    settings.attempts(),
                    new Backoff(first, first.compareTo(longest) > 0 ? first : longest, 2),
                    List.of(settings.noRetryFor()),
                    settings.timeout().isEmpty() ? null : duration("timeout", settings.timeout()),
                    settings.heartbeatTimeout().isEmpty()
                            ? null
                            : duration("heartbeatTimeout", settings.heartbeatTimeout()));
        } catch (IllegalArgumentException e) {
            throw new InvalidWorkflowException(
                    declaration, "in @Activity of its method " + method.getName() + ", " + e.getMessage());
        }
    }

    static Duration duration(String attribute, String text) {
        Duration duration = Durations.parse(text);
        if (duration.toMillis() < 1) {
            throw new IllegalArgumentException(attribute + " is '" + text + "' (expected: at least 1ms)");
        }
        return duration;
    }

    /** With the settings of one call. */
    ActivityMethod with(ActivityOptions options) {
        Duration first = options.backoff();
        return new ActivityMethod(
                name,
                appId,
                signature,
                Objects.requireNonNullElse(options.attempts(), attempts),
                first == null ? backoff : new Backoff(first, Objects.requireNonNull(options.maxBackoff()), 2),
                noRetryFor,
                options.timeout() == null ? timeout : options.timeout(),
                options.heartbeatTimeout() == null ? heartbeatTimeout : options.heartbeatTimeout());
    }

    /** @param type the name of an exception's class */
    boolean isRetriedAfter(String type) {
        return noRetryFor.stream().noneMatch(excluded -> Failures.isOfType(type, excluded));
    }

    /** So the defaults stand only in the annotation. */
    private static final class Defaults {

        @Activity
        static Activity annotation() {
            try {
                return Objects.requireNonNull(
                        Defaults.class.getDeclaredMethod("annotation").getAnnotation(Activity.class));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
