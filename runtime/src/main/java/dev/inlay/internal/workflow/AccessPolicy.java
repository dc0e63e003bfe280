package dev.inlay.internal.workflow;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Resource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one {@code WorkflowAccessPolicy} allows other applications. Immutable. */
final class AccessPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(AccessPolicy.class);

    /** What can be allowed. All but the last are operations on a workflow, and have their names in manifests. */
    enum Operation {
        SCHEDULE,
        TERMINATE,
        RAISE,
        PAUSE,
        RESUME,
        PURGE,
        GET,
        RERUN,
        RUN_ACTIVITY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Grant(Set<String> callers, Set<Operation> operations, Glob names) {}

    private final String name;
    private final List<Grant> grants = new ArrayList<>();

    /** @param faults gets what Dapr's schema rejects. The policy then allows nothing */
    AccessPolicy(Resource resource, List<Fault> faults) {
        this.name = resource.name();
        ManifestFields.of(resource.source(), resource.body(), faults)
                .child("spec")
                .items("rules")
                .forEach(this::addRule);
        if (!faults.isEmpty()) {
            grants.clear();
        }
    }

    private void addRule(ManifestFields rule) {
        Set<String> callers = rule.items("callers").stream()
                .map(caller -> caller.requiredText("appID", "orders"))
                .collect(Collectors.toUnmodifiableSet());
        List<ManifestFields> workflows = rule.items("workflows");
        List<ManifestFields> activities = rule.items("activities");
        if (callers.isEmpty()) {
            rule.fault("callers", "is empty (expected: at least one appID)");
        }
        if (workflows.isEmpty() && activities.isEmpty()) {
            rule.fault("", "allows nothing (expected: workflows or activities)");
        }
        workflows.forEach(workflow -> addGrant(callers, operations(workflow), workflow));
        activities.forEach(activity -> addGrant(callers, Set.of(Operation.RUN_ACTIVITY), activity));
    }

    private static Set<Operation> operations(ManifestFields workflow) {
        Set<Operation> known = EnumSet.range(Operation.SCHEDULE, Operation.RERUN);
        List<String> names = workflow.texts("operations");
        Set<Operation> named = known.stream()
                .filter(operation -> names.contains(operation.toString()))
                .collect(Collectors.toUnmodifiableSet());
        if (names.isEmpty() || named.size() < Set.copyOf(names).size()) {
            workflow.fault("operations", "is " + names + " (expected: one or more of " + known + ")");
        }
        return named;
    }

    /** As in Dapr, a malformed pattern leaves the rest of the policy in force. */
    private void addGrant(Set<String> callers, Set<Operation> operations, ManifestFields target) {
        String pattern = target.requiredText("name", "Order*");
        Object conditions = target.raw("requires");
        if (conditions != null && !conditions.equals(List.of())) {
            // Never a fault: a policy that is skipped denies nothing.
            LOG.warn(
                    "The entry '{}' in WorkflowAccessPolicy '{}' allows nothing: its field requires needs the caller's"
                            + " history, which Inlay does not propagate (cure: remove requires, and check the"
                            + " condition in the workflow or activity)",
                    pattern,
                    name);
            return;
        }
        try {
            grants.add(new Grant(callers, operations, new Glob(pattern)));
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "Invalid glob pattern '{}' in WorkflowAccessPolicy '{}' allows nothing: {}",
                    pattern,
                    name,
                    e.getMessage());
        }
    }

    /** @param target the name of the workflow or activity */
    boolean allows(String caller, Operation operation, String target) {
        return grants.stream()
                .anyMatch(grant -> grant.callers().contains(caller)
                        && grant.operations().contains(operation)
                        && grant.names().matches(target));
    }
}
