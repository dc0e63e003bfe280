package dev.inlay.api.http;

import dev.inlay.api.internal.MissingFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The routes for workflows, which are not supported yet. */
final class WorkflowEndpoints implements HttpBlock {

    private final MissingFeature missing = new MissingFeature("workflows");

    private static final List<String> VERSIONS = List.of("v1.0-alpha1", "v1.0-beta1", "v1.0");

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        Endpoint notConfigured = NotConfigured.reject(call -> missing.unimplemented());
        Endpoint notConfiguredAfterRead =
                NotConfigured.rejectAfterRead(NotConfigured.Body.PROTO, (call, fields) -> missing.unimplemented());
        for (String version : VERSIONS) {
            String workflow = version + "/workflows/{workflowComponent}/";
            String instance = workflow + "{instanceID}";
            routes.add(Route.of("GetWorkflow", "GET", instance, notConfigured));
            routes.add(Route.of("RaiseEventWorkflow", "POST", instance + "/raiseEvent/{eventName}", notConfigured));
            routes.add(Route.of("StartWorkflow", "POST", workflow + "{workflowName}/start", notConfigured));
            for (String change : List.of("Pause", "Resume", "Terminate", "Purge")) {
                routes.add(Route.of(
                        change + "Workflow",
                        "POST",
                        instance + "/" + change.toLowerCase(Locale.ROOT),
                        notConfiguredAfterRead));
            }
        }
        return routes;
    }
}
