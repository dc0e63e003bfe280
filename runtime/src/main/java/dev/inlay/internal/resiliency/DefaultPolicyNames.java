package dev.inlay.internal.resiliency;

import dev.inlay.internal.resiliency.ResiliencyManifest.PolicyNames;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reserved names of policies for targets that no manifest configures: {@code Default<level>RetryPolicy}, {@code
 * …TimeoutPolicy}, {@code …CircuitBreakerPolicy}. For each of the three, the policy of the most specific level applies.
 */
final class DefaultPolicyNames {

    private final List<String> levels;

    private DefaultPolicyNames(List<String> levels) {
        this.levels = levels;
    }

    static DefaultPolicyNames forApps() {
        return new DefaultPolicyNames(List.of("App", ""));
    }

    static DefaultPolicyNames forActors() {
        return new DefaultPolicyNames(List.of("Actor", ""));
    }

    static DefaultPolicyNames forComponents(ComponentKind kind, Direction direction) {
        return new DefaultPolicyNames(Stream.of(
                        kind.policyName() + "Component" + direction.policyName(),
                        "Component" + direction.policyName(),
                        "Component",
                        "")
                .toList());
    }

    /** The policies that exist in a manifest. */
    PolicyNames among(ResiliencyManifest manifest) {
        return new PolicyNames(
                first("Timeout", manifest.timeouts().keySet()),
                first("Retry", manifest.retries().keySet()),
                first("CircuitBreaker", manifest.breakers().keySet()));
    }

    private @Nullable String first(String policyType, Set<String> names) {
        for (String level : levels) {
            String name = "Default" + level + policyType + "Policy";
            if (names.contains(name)) {
                return name;
            }
        }
        return null;
    }

    /** The direction of a component's operations. */
    enum Direction {
        INBOUND("Inbound", "input"),
        OUTBOUND("Outbound", "output");

        /** Its part of a reserved name. */
        private final String policyName;
        /** Its part of an operation's name in the log. */
        private final String operationName;

        Direction(String policyName, String operationName) {
            this.policyName = policyName;
            this.operationName = operationName;
        }

        /** Its part in a reserved name. */
        String policyName() {
            return policyName;
        }

        /** Its part in an operation's name in the log. */
        String operationName() {
            return operationName;
        }
    }
}
