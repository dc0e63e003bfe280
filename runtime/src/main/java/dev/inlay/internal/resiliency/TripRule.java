package dev.inlay.internal.resiliency;

import dev.inlay.internal.expression.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides by the counts of a circuit breaker whether it opens. Thread-safe. */
@FunctionalInterface
interface TripRule {

    /** Dapr's default. */
    TripRule DEFAULT = counts -> counts.consecutiveFailures() > 5;

    boolean isTripped(Counts counts);

    /**
     * The results of calls since the last reset.
     *
     * @param requests permitted calls
     * @param totalSuccesses calls that succeeded
     * @param totalFailures calls that failed
     * @param consecutiveSuccesses successes since the last failure
     * @param consecutiveFailures failures since the last success
     */
    record Counts(
            long requests,
            long totalSuccesses,
            long totalFailures,
            long consecutiveSuccesses,
            long consecutiveFailures) {

        static final Counts ZERO = new Counts(0, 0, 0, 0, 0);

        Counts plusRequest() {
            return new Counts(requests + 1, totalSuccesses, totalFailures, consecutiveSuccesses, consecutiveFailures);
        }

        Counts minusRequest() {
            return new Counts(requests - 1, totalSuccesses, totalFailures, consecutiveSuccesses, consecutiveFailures);
        }

        Counts plusSuccess() {
            return new Counts(requests, totalSuccesses + 1, totalFailures, consecutiveSuccesses + 1, 0);
        }

        Counts plusFailure() {
            return new Counts(requests, totalSuccesses, totalFailures + 1, 0, consecutiveFailures + 1);
        }
    }

    /**
     * Reads a CEL expression over the fields of {@link Counts}, as {@code consecutiveFailures > 3}.
     *
     * @throws IllegalArgumentException if it is invalid or its result is not a boolean
     */
    static TripRule parse(String expression) {
        Map<String, Condition.Type> variables = new LinkedHashMap<>();
        for (String name :
                List.of("requests", "totalSuccesses", "totalFailures", "consecutiveSuccesses", "consecutiveFailures")) {
            variables.put(name, Condition.Type.INTEGER);
        }
        Condition condition = Condition.parse(expression, variables, "consecutiveFailures > 5");
        return counts -> {
            try {
                return condition.isTrue(Map.of(
                        "requests", counts.requests(),
                        "totalSuccesses", counts.totalSuccesses(),
                        "totalFailures", counts.totalFailures(),
                        "consecutiveSuccesses", counts.consecutiveSuccesses(),
                        "consecutiveFailures", counts.consecutiveFailures()));
            } catch (IllegalArgumentException e) {
                // As in Dapr, the circuit breaker stays closed, for example after a division by zero.
                return false;
            }
        };
    }
}
