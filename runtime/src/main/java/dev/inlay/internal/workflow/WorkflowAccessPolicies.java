package dev.inlay.internal.workflow;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code WorkflowAccessPolicy} resources of this application that are in force. Thread-safe. */
final class WorkflowAccessPolicies {

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowAccessPolicies.class);

    private List<Resource> resources = List.of();
    private volatile Map<String, AccessPolicy> inForce = Map.of();

    /** By their names. */
    Map<String, AccessPolicy> inForce() {
        return inForce;
    }

    /** The last valid version of an invalid policy stays in force. Without one it allows nothing, whereas Dapr would allow everything. */
    synchronized void update(List<Resource> changed) {
        if (changed.equals(resources)) {
            return;
        }
        resources = changed;
        Map<String, AccessPolicy> valid = new HashMap<>();
        for (Resource resource : changed) {
            List<Fault> faults = new ArrayList<>();
            AccessPolicy policy = new AccessPolicy(resource, faults);
            if (!faults.isEmpty()) {
                LOG.error(
                        "WorkflowAccessPolicy \"{}\" failed validation, {}: {}",
                        resource.name(),
                        inForce.containsKey(resource.name()) ? "so its former version applies" : "so it allows nothing",
                        faults);
                policy = inForce.getOrDefault(resource.name(), policy);
            }
            valid.put(resource.name(), policy);
        }
        inForce = Map.copyOf(valid);
        LOG.info("Loaded {} workflow access policy resource(s)", valid.size());
    }
}
