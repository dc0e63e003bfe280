package dev.inlay.component.middleware.internal;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.inlay.component.InvalidComponentException;

/** Regular expressions in Go's syntax. They run in linear time. */
public final class Patterns {

    private Patterns() {}

    /**
     * Compiles the expression of a metadata field.
     *
     * @throws InvalidComponentException if it is invalid; the message names the field, the expression and the mistake
     */
    public static Pattern compile(String field, String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new InvalidComponentException("metadata field '" + field + "' has '" + expression
                    + "' (expected: a regular expression, as ^/v1.0/invoke/): " + e.getDescription());
        }
    }
}
