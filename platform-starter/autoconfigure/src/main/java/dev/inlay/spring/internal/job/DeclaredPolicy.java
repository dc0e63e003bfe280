package dev.inlay.spring.internal.job;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.job.Durable;
import dev.inlay.spring.internal.call.SpringAnnotations;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.StringValueResolver;

/** Reads the attributes that {@code @Job} and {@code @Durable} have in common. */
final class DeclaredPolicy {

    private static final Duration MAX_DURATION = Duration.ofDays(36_500);

    private final MergedAnnotation<?> attributes;
    private final AnnotationReader reader;

    private DeclaredPolicy(Annotation annotation, StringValueResolver texts) {
        this.attributes = MergedAnnotation.from(annotation);
        this.reader = new SpringAnnotations(texts);
    }

    /**
     * @param defaultAttempts for an annotation that sets neither attempts nor a back-off
     * @param defaultConcurrency for an annotation that sets none; 0 for no limit
     * @throws IllegalArgumentException if a value is invalid; the message says why
     */
    static JobPolicy of(Annotation annotation, int defaultAttempts, int defaultConcurrency, StringValueResolver texts) {
        return new DeclaredPolicy(annotation, texts).read(defaultAttempts, defaultConcurrency);
    }

    /** Null if the annotation sets none. Fails as {@link #of} does. */
    static RetentionRules.@Nullable Rule retentionOf(Annotation annotation, StringValueResolver texts) {
        String text = new DeclaredPolicy(annotation, texts).text("failedRetention");
        return text.isEmpty() ? null : RetentionRules.Rule.parse("failedRetention", text);
    }

    private JobPolicy read(int defaultAttempts, int defaultConcurrency) {
        Duration first = duration("backoff");
        Duration max = duration("maxBackoff");
        int attempts = count("attempts");
        if (attempts == 0) {
            attempts = first == null && max == null ? defaultAttempts : JobPolicy.DEFAULT_ATTEMPTS;
        }
        String rate = text("rate");
        return new JobPolicy(
                attempts,
                backoff(first, max),
                Stream.of(attributes.getClassArray("noRetryFor"))
                        .<Class<? extends Throwable>>map(type -> type.asSubclass(Throwable.class))
                        .toList(),
                duration("timeout"),
                count("concurrency") == 0 ? defaultConcurrency : count("concurrency"),
                rate.isEmpty() ? null : QueueSettings.of(null, null, rate).interval(),
                attributes.getInt("priority"),
                attributes.getType() == Durable.class ? count("concurrencyPerKey") : 0);
    }

    private Backoff backoff(@Nullable Duration first, @Nullable Duration max) {
        if (first != null && max != null && first.compareTo(max) > 0) {
            throw new IllegalArgumentException("maxBackoff is '" + text("maxBackoff")
                    + "' (expected: at least the backoff of " + text("backoff") + ")");
        }
        Backoff standard = JobPolicy.DEFAULT_BACKOFF;
        Duration initial = Objects.requireNonNullElse(first, standard.first());
        return new Backoff(
                initial, max == null ? Collections.max(List.of(initial, standard.max())) : max, standard.multiplier());
    }

    private int count(String name) {
        int value = attributes.getInt(name);
        if (value < 0) {
            throw new IllegalArgumentException(name + " is " + value + " (expected: 0 or more)");
        }
        return value;
    }

    private @Nullable Duration duration(String name) {
        Duration value = reader.duration(name, attributes.getString(name));
        if (value != null && value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + " is '" + text(name) + "' (expected: at most 100 years)");
        }
        return value;
    }

    private String text(String name) {
        return reader.resolve(attributes.getString(name));
    }
}
