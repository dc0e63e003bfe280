package dev.inlay.cli.local;

import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import dev.inlay.cli.terminal.Folders;
import dev.inlay.cli.terminal.NearestName;
import java.util.List;
import java.util.Map;

/** The running applications that {@code inlay run} has started for this user. */
public final class LocalApplications {

    private final RunRegistry registry;

    private LocalApplications(RunRegistry registry) {
        this.registry = registry;
    }

    /** Finds the applications by the home folder of the user. */
    public static LocalApplications of(Map<String, String> environment) {
        return new LocalApplications(RunRegistry.in(Folders.userHome(environment)));
    }

    RunRegistry registry() {
        return registry;
    }

    public List<RegisteredRun> runs() {
        return registry.runs();
    }

    /** All instances of an application; empty if none is running. */
    public List<RegisteredApp> withId(String appId) {
        return runs().stream()
                .flatMap(run -> run.apps().stream())
                .filter(app -> app.appId().equals(appId))
                .toList();
    }

    /** The ids of the running applications, sorted. */
    public List<String> appIds() {
        return runs().stream()
                .flatMap(run -> run.apps().stream())
                .map(RegisteredApp::appId)
                .distinct()
                .sorted()
                .toList();
    }

    /** What to do if an application is not running: the id that was probably meant, or those that are running. */
    public String hint(String appId) {
        List<String> running = appIds();
        if (running.isEmpty()) {
            return "(nothing is running; to start applications: inlay run)";
        }
        return "(running: " + String.join(", ", running) + ")"
                + NearestName.of(appId, running)
                        .map(nearest -> ". Did you mean " + nearest + "?")
                        .orElse("");
    }
}
