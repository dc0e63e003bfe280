package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.InvalidWorkflowException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A method of a type with {@link Activities}.
 *
 * @param appId where it runs if this application has no bean for it; empty if it must have one
 */
public record ActivityMethod(
        StoredName storedName,
        String appId,
        Signature signature,
        int attempts,
        Backoff backoff,
        List<Class<? extends Throwable>> noRetryFor,
        @Nullable Duration timeout,
        @Nullable Duration heartbeatTimeout) {

    private static final Logger LOG = LoggerFactory.getLogger(ActivityMethod.class);

    /** Timers count nanoseconds in a long. */
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    /**
     * By {@link Signature#keyOf}.
     *
     */
    static Map<String, ActivityMethod> allOf(Class<?> declaration, AnnotationReader reader) {
        Activities activities = Objects.requireNonNull(declaration.getAnnotation(Activities.class));
        Catalog.checkAllowsProxy(declaration);
        Map<String, ActivityMethod> all = new HashMap<>();
        List<Method> methods = Stream.of(declaration.getMethods())
                .filter(method ->
                        !method.isSynthetic() && !Modifier.isStatic(method.getModifiers()) && !isOfObject(method))
                .toList();
        for (Method method : methods) {
            StoredName name = nameOf(
                    declaration,
                    activities,
                    method,
                    KotlinMethods.nameAmong(method, methods, String::equalsIgnoreCase));
            all.put(Signature.keyOf(method), of(declaration, activities, method, name, reader));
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
    public static ActivityMethod named(Class<?> declaration, String method) {
        return allOf(declaration, AnnotationReader.PLAIN).values().stream()
                .filter(each -> each.signature().method().getName().equals(method))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isOfObject(Method method) {
        return Stream.of(Object.class.getMethods())
                .anyMatch(each -> each.getName().equals(method.getName())
                        && Arrays.equals(each.getParameterTypes(), method.getParameterTypes()));
    }

    private static StoredName nameOf(Class<?> declaration, Activities activities, Method method, String inSource) {
        Activity own = method.getAnnotation(Activity.class);
        List<String> former = new ArrayList<>(own == null ? List.of() : List.of(own.formerNames()));
        boolean isKotlin = KotlinMethods.isKotlin(method);
        if (own != null && !own.value().isEmpty()) {
            return new StoredName(own.value(), List.copyOf(former), isKotlin);
        }
        Stream.of(activities.formerNames()).forEach(prefix -> former.add(prefix + "." + inSource));
        String prefix = (activities.value().isEmpty() ? declaration.getSimpleName() : activities.value()) + ".";
        return new StoredName(prefix + inSource, List.copyOf(former), isKotlin);
    }

    /** An inherited annotation neither renames the activity nor stops the start: histories have the name, and the program runs without it. */
    private static ActivityMethod of(
            Class<?> declaration, Activities activities, Method method, StoredName name, AnnotationReader reader) {
        Activity own = method.getAnnotation(Activity.class);
        Activity settings = own != null
                ? own
                : Objects.requireNonNullElseGet(reader.find(declaration, method, Activity.class), Defaults::annotation);
        List<String> ignored = Stream.concat(Stream.of(settings.value()), Stream.of(settings.formerNames()))
                .filter(each -> !each.isEmpty() && !name.matches(each))
                .toList();
        for (String inherited : ignored) {
            LOG.warn(
                    "The activity {} does not inherit the name '{}' (cure: remove that name, or put @Activity on the method of {})",
                    name.declared(),
                    inherited,
                    declaration.getSimpleName());
        }
        Signature signature = Signature.of(declaration, method);
        try {
            return read(name, activities.appId(), signature, settings, reader);
        } catch (IllegalArgumentException e) {
            if (own != null) {
                throw new InvalidWorkflowException(
                        declaration, "in @Activity of its method " + method.getName() + ", " + e.getMessage());
            }
            LOG.warn(
                    "The activity {} ignores the @Activity that it inherits, because {}",
                    name.declared(),
                    e.getMessage());
            return read(name, activities.appId(), signature, Defaults.annotation(), reader);
        }
    }

    private static ActivityMethod read(
            StoredName name, String appId, Signature signature, Activity settings, AnnotationReader reader) {
        if (settings.attempts() < 1) {
            throw new IllegalArgumentException("attempts is " + settings.attempts() + " (expected: at least 1)");
        }
        Duration first = duration("backoff", reader.resolve(settings.backoff()));
        Duration longest = duration("maxBackoff", reader.resolve(settings.maxBackoff()));
        return new ActivityMethod(
                name,
                appId,
                signature,
                settings.attempts(),
                new Backoff(first, first.compareTo(longest) > 0 ? first : longest, 2),
                List.of(settings.noRetryFor()),
                optionalDuration("timeout", reader.resolve(settings.timeout())),
                optionalDuration("heartbeatTimeout", reader.resolve(settings.heartbeatTimeout())));
    }

    /** Null for an empty text. */
    static @Nullable Duration optionalDuration(String attribute, String text) {
        return text.isEmpty() ? null : duration(attribute, text);
    }

    private static Duration duration(String attribute, String text) {
        Duration duration = AnnotationReader.parse(attribute, text);
        if (duration.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException(attribute + " is '" + text + "' (expected: at least 1ms)");
        } else if (duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(attribute + " is '" + text + "' (expected: at most 292 years)");
        }
        return duration;
    }

    public String name() {
        return storedName.declared();
    }

    /** With the settings of one call. */
    public ActivityMethod with(ActivityOptions options) {
        Duration first = options.backoff();
        return new ActivityMethod(
                storedName,
                appId,
                signature,
                Objects.requireNonNullElse(options.attempts(), attempts),
                first == null ? backoff : new Backoff(first, Objects.requireNonNull(options.maxBackoff()), 2),
                noRetryFor,
                options.timeout() == null ? timeout : options.timeout(),
                options.heartbeatTimeout() == null ? heartbeatTimeout : options.heartbeatTimeout());
    }

    /** @param type the name of an exception's class */
    public boolean isRetriedAfter(String type) {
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
