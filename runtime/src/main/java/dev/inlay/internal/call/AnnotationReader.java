package dev.inlay.internal.call;

import dev.inlay.internal.support.Durations;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the annotations of jobs, activities, workflows and actors, so that all are found in the same places and accept the same values. */
public interface AnnotationReader {

    /** Without a container, there are neither placeholders nor inherited annotations. */
    AnnotationReader PLAIN = text -> text;

    /** Replaces placeholders and expressions. Throws {@link IllegalArgumentException} if it cannot. */
    String resolve(String text);

    /** The annotation of a method as the owner has it, or of a method that it overrides or implements. */
    default <A extends Annotation> @Nullable A find(Class<?> owner, Method method, Class<A> type) {
        return method.getAnnotation(type);
    }

    /**
     * A positive duration; null for an empty text.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    default @Nullable Duration duration(String attribute, String text) {
        String resolved = resolve(text);
        return resolved.isEmpty() ? null : positive(attribute, resolved);
    }

    /** The same for a text that is resolved. */
    static Duration positive(String attribute, String text) {
        Duration duration = parse(attribute, text);
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(attribute + " is '" + text + "' (expected: more than zero)");
        }
        return duration;
    }

    /** Accepts the formats of Go, Spring Boot and ISO 8601. As in Spring, a number alone means milliseconds. */
    static Duration parse(String attribute, String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        try {
            if (lower.matches("[+-]?\\d+")) {
                return Duration.ofMillis(Long.parseLong(lower));
            } else if (lower.matches("[+-]?\\d+[dhms]")) {
                return Duration.parse((lower.endsWith("d") ? "p" : "pt") + lower);
            }
            return lower.matches("[+-]?p.*") ? Duration.parse(lower) : Durations.parse(lower);
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new IllegalArgumentException(
                    attribute + " is '" + text + "' (expected: a duration, as 30s, 1h30m, 7d or PT5M)", e);
        }
    }
}
