package dev.inlay.cli.application;

import dev.inlay.cli.kubernetes.ApiTunnel;
import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.FailedRequestException;
import dev.inlay.cli.local.LocalApplications;
import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Finds the application that its subcommands manage. */
@Command
public abstract class ApplicationCommand {

    private static final int MAX_PORT = 65_535;

    private final Terminal terminal;
    private final Path workingDirectory;
    private final Map<String, String> environment;

    @Option(
            names = {"-a", "--app-id"},
            paramLabel = "APP_ID",
            scope = ScopeType.INHERIT,
            description = "The application. Default: the only one that is running.")
    private @Nullable String appId;

    @Option(
            names = {"-k", "--kubernetes"},
            scope = ScopeType.INHERIT,
            description = "Use the cluster of the current context in KUBECONFIG.")
    private boolean kubernetes;

    @Option(
            names = {"-n", "--namespace"},
            scope = ScopeType.INHERIT,
            description = "With -k, the namespace of the application. Default: default.")
    private String namespace = "default";

    @Option(
            names = {"-u", "--unix-domain-socket"},
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Use the Unix domain socket of the API in this folder, as given to inlay run.")
    private @Nullable Path socketFolder;

    @Option(
            names = "--dapr-http-port",
            paramLabel = "PORT",
            scope = ScopeType.INHERIT,
            description = "Use the API on this local port, for a runtime that inlay run has not started.")
    private @Nullable Integer port;

    @Mixin
    private final DashboardOption dashboard = new DashboardOption();

    protected ApplicationCommand(Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        this.terminal = terminal;
        this.environment = environment;
        this.workingDirectory = workingDirectory;
    }

    /** What a subcommand does with the application. */
    public interface Action {
        /** Returns the exit code. */
        int run(ApiConnection api, String appId, String namespace) throws FailedRequestException;
    }

    public final Terminal terminal() {
        return terminal;
    }

    public final Path workingDirectory() {
        return workingDirectory;
    }

    /** Runs an action with the application, and returns its exit code. Prints a failure and returns 1. */
    public final int execute(Action action) throws UsageException {
        if (dashboard.isSet()) {
            return executeAtUrl(action);
        } else if (port != null) {
            return executeOnPort(action, port);
        } else if (kubernetes) {
            return ApiTunnel.execute(environment, terminal, namespace, appId, (id, api) -> execute(action, id, api));
        }
        try {
            LocalApplications applications = LocalApplications.of(environment);
            String id = appId == null ? onlyOne(applications.appIds()) : appId;
            return execute(action, id, connect(applications, id));
        } catch (FailedRequestException e) {
            return fail(e);
        }
    }

    private int executeOnPort(Action action, int number) throws UsageException {
        if (number < 1 || number > MAX_PORT) {
            throw new UsageException("--dapr-http-port is " + number + " (expected: 1 to " + MAX_PORT + ")");
        } else if (appId != null || kubernetes || socketFolder != null) {
            throw new UsageException("--dapr-http-port chooses the application (expected: no --app-id, -k or -u)");
        }
        ApiConnection api = ApiConnection.toPort(
                number,
                "Nothing answers on port " + number
                        + " (expected: the HTTP port of a sidecar, or of the starter with inlay.api.enabled=true)",
                environment);
        try {
            return execute(action, JsonApi.appIdOf(api).orElse("localhost:" + number), api);
        } catch (FailedRequestException e) {
            return fail(e);
        }
    }

    private int executeAtUrl(Action action) throws UsageException {
        if (appId != null || kubernetes || socketFolder != null || port != null) {
            throw new UsageException(
                    "--url chooses the application (expected: no --app-id, -k, -u or --dapr-http-port)");
        }
        try {
            DashboardOption.Application application = dashboard.connect(environment);
            return execute(action, application.id(), application.api());
        } catch (FailedRequestException e) {
            return fail(e);
        }
    }

    private int execute(Action action, String id, ApiConnection api) {
        try {
            return action.run(api, id, namespace);
        } catch (FailedRequestException e) {
            return fail(e);
        }
    }

    private static String onlyOne(List<String> running) throws FailedRequestException {
        if (running.isEmpty()) {
            throw new FailedRequestException(
                    "No application is running (to start one: inlay run; for one on Kubernetes: -k)");
        } else if (running.size() > 1) {
            throw new FailedRequestException("Several applications are running (expected: --app-id with one of "
                    + String.join(", ", running) + ")");
        }
        return running.get(0);
    }

    private ApiConnection connect(LocalApplications applications, String id) throws FailedRequestException {
        if (socketFolder != null) {
            return ApiConnection.toSocket(workingDirectory.resolve(socketFolder), id, environment);
        }
        List<RegisteredApp> instances = applications.withId(id);
        if (instances.isEmpty()) {
            throw new FailedRequestException("Application '" + id + "' is not running " + applications.hint(id));
        }
        return ApiConnection.toApp(instances.get(0), environment);
    }

    private int fail(FailedRequestException failure) {
        terminal.failure(failure.messageWithHint());
        return 1;
    }
}
