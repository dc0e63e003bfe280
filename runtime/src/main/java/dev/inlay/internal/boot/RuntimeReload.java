package dev.inlay.internal.boot;

import dev.inlay.internal.block.BlockInstances;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.ValidatedComponents;
import dev.inlay.internal.component.reload.ReloadTarget;
import dev.inlay.internal.endpoint.ApiConfiguration;
import dev.inlay.internal.resiliency.ReplaceablePolicies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Validates changed manifests and applies them to a runtime.
 *
 * @param replacePlan sets the plan in use, and returns the previous one
 */
record RuntimeReload(
        RuntimeBuilder builder,
        ReplaceablePolicies policies,
        BlockInstances blocks,
        UnaryOperator<RuntimePlan> replacePlan)
        implements ReloadTarget {

    @Override
    public Set<ResourceKind> reloadable() {
        Set<ResourceKind> kinds = BuildingBlocks.resourceKinds(builder.blocks());
        kinds.add(ResourceKind.RESILIENCY);
        return kinds;
    }

    @Override
    public Candidate check(Manifests manifests) {
        RuntimePlan plan = RuntimePlan.of(builder, manifests);
        ApiConfiguration.of(manifests.configuration(), builder.environment);
        return new Candidate() {
            @Override
            public ValidatedComponents components() {
                return plan.components();
            }

            @Override
            public void apply() {
                RuntimePlan previous = replacePlan.apply(plan);
                if (!policiesOf(previous).equals(policiesOf(plan))) {
                    // New policies start with closed circuit breakers.
                    policies.replaceWith(plan.policies());
                }
                blocks.reload(plan.blocks());
            }
        };
    }

    private static List<Map<String, Object>> policiesOf(RuntimePlan plan) {
        return plan.manifests().resources(ResourceKind.RESILIENCY).stream()
                .map(Resource::body)
                .toList();
    }
}
