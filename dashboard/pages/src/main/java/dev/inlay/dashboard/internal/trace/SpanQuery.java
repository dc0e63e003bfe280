package dev.inlay.dashboard.internal.trace;

import java.util.Locale;

/**
 * Which traces to find. A trace matches if one of its spans does.
 *
 * @param service the application, with or without {@code .} and its namespace; empty for all
 * @param text found in the name, or in the name or value of an attribute, in any case; {@code name=value} finds an
 *     attribute; empty for all
 * @param minMicros the least duration
 * @param onlyFailed whether the span has failed
 */
public record SpanQuery(String service, String text, long minMicros, boolean onlyFailed) {

    public SpanQuery {
        text = text.toLowerCase(Locale.ROOT);
    }

    boolean matches(Span span) {
        return (service.isEmpty() || isOf(span))
                && span.durationMicros() >= minMicros
                && (!onlyFailed || span.isFailed())
                && (text.isEmpty() || hasText(span));
    }

    private boolean isOf(Span span) {
        return service.equals(span.service()) || service.equals(span.service() + '.' + span.namespace());
    }

    private boolean hasText(Span span) {
        return contains(span.name())
                || span.traceId().equals(text)
                || span.attributes().entrySet().stream()
                        .anyMatch(attribute -> contains(attribute.getKey() + "=" + attribute.getValue()));
    }

    private boolean contains(String value) {
        return value.toLowerCase(Locale.ROOT).contains(text);
    }
}
