package dev.inlay.cli.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reserves the configured ports of applications, and reports those that are configured twice or are in use. */
final class PortCheck {

    private static final List<Setting> PORTS = List.of(
            Setting.APP_PORT,
            Setting.DAPR_HTTP_PORT,
            Setting.DAPR_GRPC_PORT,
            Setting.DAPR_INTERNAL_GRPC_PORT,
            Setting.METRICS_PORT);

    private final LocalPorts ports;
    private final List<InputError> errors;
    private final List<InputError> warnings;
    private final Map<Integer, InputError> claimedPorts = new HashMap<>();

    PortCheck(LocalPorts ports, List<InputError> errors, List<InputError> warnings) {
        this.ports = ports;
        this.errors = errors;
        this.warnings = warnings;
    }

    /** @param isBesideSidecar whether its runtime is a sidecar, which can call a program that runs already */
    void check(SettingValues app, boolean isBesideSidecar) {
        boolean hasCommand = !app.texts(Setting.COMMAND).isEmpty();
        for (Setting setting : PORTS) {
            int port = app.port(setting);
            if (port == 0) {
                continue;
            }
            ports.reserve(port);
            boolean isOnlyCalled = setting == Setting.APP_PORT && isBesideSidecar;
            if (isOnlyCalled && !hasCommand) {
                continue;
            }
            InputError other = claimedPorts.putIfAbsent(port, app.error(setting, ""));
            if (other != null) {
                errors.add(app.error(setting, port + " is also used by " + other.name() + " (expected: another port)"));
            } else if (!ports.isFree(port)) {
                String problem = port + " is not available, something listens on it";
                if (isOnlyCalled) {
                    warnings.add(app.error(setting, problem + "; calls for the application go to that program"));
                } else {
                    errors.add(app.error(setting, problem + " (expected: a free port)"));
                }
            }
        }
    }
}
