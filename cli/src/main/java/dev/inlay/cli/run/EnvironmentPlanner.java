package dev.inlay.cli.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the environment variables of an application, for a runtime in a sidecar and for an embedded one.
 *
 * @param inherited the environment of this process
 */
record EnvironmentPlanner(Map<String, String> inherited, LocalPorts ports) {

    /**
     * The variables of one application. All variants have the same ports.
     *
     * @param withSidecar for an application beside a sidecar
     * @param embedded for an application with the starter
     * @param undecided for an application beside a sidecar that may turn out to have the starter
     */
    record Variables(Map<String, String> withSidecar, Map<String, String> embedded, Map<String, String> undecided) {}

    /** Allocates a free port for each port of the runtime that is not configured. */
    Variables plan(
            AppSettings settings, String appId, boolean hasSidecar, List<Path> resources, List<Path> configuration) {
        SettingValues app = settings.app();
        SettingValues common = settings.common();
        AppEnvironment environment = new AppEnvironment()
                .optional("APP_ID", appId)
                .channel(app.text(Setting.APP_CHANNEL_ADDRESS), settings.protocol())
                .port("APP_PORT", app.port(Setting.APP_PORT))
                .port("DAPR_HTTP_PORT", portOrFree(app, Setting.DAPR_HTTP_PORT))
                .port("DAPR_GRPC_PORT", portOrFree(app, Setting.DAPR_GRPC_PORT))
                .port("DAPR_METRICS_PORT", portOrFree(app, Setting.METRICS_PORT))
                .loopbackUnlessSet(inherited);
        // Nothing is stored under a random id, so an application that has its own one keeps that.
        boolean keepsOwnId = hasSidecar && !app.has(Setting.APP_ID) && !app.has(Setting.APP_DIR_PATH);
        AppEnvironment embedded = environment
                .copy()
                .optional("INLAY_APP_ID", keepsOwnId ? null : appId)
                .optional("INLAY_DEVELOPMENT", "true")
                .optional("INLAY_RUN_REPLACES_SIDECAR", hasSidecar ? "true" : null)
                .port("INLAY_INTERNAL_GRPC_PORT", app.port(Setting.DAPR_INTERNAL_GRPC_PORT))
                .resources(resources)
                .configuration(configuration)
                .service(
                        "INLAY_ACTORS_PLACEMENT_ADDRESS",
                        settings.address(Setting.PLACEMENT_HOST_ADDRESS, LocalServices.PLACEMENT_PORT))
                .service(
                        "INLAY_ACTORS_SCHEDULER_ADDRESS",
                        settings.address(Setting.SCHEDULER_HOST_ADDRESS, LocalServices.SCHEDULER_PORT))
                .logLevel(settings.text(Setting.LOG_LEVEL))
                .custom(common.map(Setting.ENV))
                .custom(app.map(Setting.ENV))
                .api(inherited);
        environment.custom(common.map(Setting.ENV)).custom(app.map(Setting.ENV));
        // The starter prefers the variables of its process, so inherited ones must not hide those of the run.
        Map<String, String> replacements = new HashMap<>(embedded.variables());
        replacements.keySet().retainAll(inherited.keySet());
        return new Variables(
                environment.variables(),
                embedded.variables(),
                environment.copy().custom(replacements).variables());
    }

    private int portOrFree(SettingValues app, Setting setting) {
        int port = app.port(setting);
        return port > 0 ? port : ports.next();
    }
}
