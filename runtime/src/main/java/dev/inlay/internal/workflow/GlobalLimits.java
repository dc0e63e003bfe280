package dev.inlay.internal.workflow;

import dev.inlay.internal.component.ManifestFields;
import java.util.HashMap;
import java.util.Map;

/** The limits of concurrency that Dapr applies to all instances of an application together. 0 stands for no limit. */
public record GlobalLimits(
        int workflows, int activities, Map<String, Integer> workflowsByName, Map<String, Integer> activitiesByName) {

    static final GlobalLimits NONE = new GlobalLimits(0, 0, Map.of(), Map.of());

    /** @param workflow {@code spec.workflow} of the Configuration */
    static GlobalLimits read(ManifestFields workflow) {
        return new GlobalLimits(
                Math.max(0, workflow.integer("globalMaxConcurrentWorkflowInvocations", 0)),
                Math.max(0, workflow.integer("globalMaxConcurrentActivityInvocations", 0)),
                byName(workflow, "workflowConcurrencyLimits"),
                byName(workflow, "activityConcurrencyLimits"));
    }

    private static Map<String, Integer> byName(ManifestFields workflow, String field) {
        Map<String, Integer> limits = new HashMap<>();
        for (ManifestFields item : workflow.items(field)) {
            int limit = item.integer("maxConcurrent", 0);
            if (limit > 0) {
                limits.merge(item.text("name"), limit, Math::min);
            }
        }
        return Map.copyOf(limits);
    }
}
