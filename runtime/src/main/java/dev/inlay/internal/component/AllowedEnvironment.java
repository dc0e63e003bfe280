package dev.inlay.internal.component;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables that manifests may refer to: not Dapr's own, and if {@code DAPR_ENV_KEYS} is set, only
 * those that it lists.
 *
 * @param variables reads environment variables
 */
record AllowedEnvironment(Function<String, @Nullable String> variables) {

    boolean isAllowed(String variable) {
        String upper = variable.toUpperCase(Locale.ROOT);
        if (variable.isEmpty()
                || variable.contains(" ")
                || upper.equals("APP_API_TOKEN")
                || upper.startsWith("DAPR_")) {
            return false;
        }
        String allowed = variables.apply("DAPR_ENV_KEYS");
        return allowed == null
                || allowed.isEmpty()
                || Arrays.asList(allowed.split(" ")).contains(variable);
    }

    /** The value of a variable; empty if it is not set or not allowed. */
    String value(String variable) {
        String value = isAllowed(variable) ? variables.apply(variable) : null;
        return value == null ? "" : value;
    }
}
