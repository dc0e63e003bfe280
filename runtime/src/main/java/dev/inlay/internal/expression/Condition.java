package dev.inlay.internal.expression;

import java.util.Map;

/**
 * A condition in the <a href="https://cel.dev">Common Expression Language</a>, as {@code event.type == "order"}. Thread-safe.
 *
 * <p>Its library is optional: applications without such conditions do without its four megabytes.
 */
@FunctionalInterface
public interface Condition {

    /** The type of a variable. */
    enum Type {
        /** A {@link Long}. */
        INTEGER,
        /** A {@link Map} with names as keys and values of any type. */
        FIELDS,
        /** A JSON object as {@code byte[]}. Only the fields that the expression refers to are decoded. */
        JSON
    }

    /** The fields that an expression refers to are too large to be decoded. */
    final class TooLargeException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        TooLargeException(String message) {
            super(message);
        }
    }

    /**
     * Evaluates the condition.
     *
     * @throws IllegalArgumentException if that fails, as for a field that does not exist or for a division by zero
     */
    boolean isTrue(Map<String, ?> variables);

    /**
     * Reads a condition.
     *
     * @param variables what the expression can contain, in the order of error messages
     * @param example a valid expression for error messages
     * @throws IllegalArgumentException if it is invalid, has another result than true or false, or if the library is missing
     */
    static Condition parse(String expression, Map<String, Type> variables, String example) {
        try {
            return CelCondition.parse(expression, variables, example);
        } catch (NoClassDefFoundError missing) {
            throw new IllegalArgumentException(
                    "'" + expression
                            + "' needs a library that the application does not have (cure: add the dependency org.projectnessie.cel:cel-standalone)",
                    missing);
        }
    }
}
