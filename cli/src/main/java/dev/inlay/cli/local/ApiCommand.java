package dev.inlay.cli.local;

import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.terminal.FileErrors;
import dev.inlay.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that sends data to the API of a running application. */
@Command
abstract class ApiCommand implements Callable<Integer> {

    final Terminal terminal;
    final LocalApplications applications;
    private final Map<String, String> environment;
    private final Path workingDirectory;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before any method is called
    private CommandSpec spec;

    @Option(
            names = {"-d", "--data"},
            paramLabel = "JSON",
            description = "The data, usually JSON.")
    private @Nullable String data;

    @Option(
            names = {"-f", "--data-file"},
            paramLabel = "FILE",
            description = "A file with the data.")
    private @Nullable Path dataFile;

    @Option(
            names = {"-u", "--unix-domain-socket"},
            paramLabel = "DIR",
            description = "Use the Unix domain socket of the API in this folder, as given to inlay run.")
    private @Nullable Path socketFolder;

    ApiCommand(Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        this.terminal = terminal;
        this.applications = LocalApplications.of(environment);
        this.environment = environment;
        this.workingDirectory = workingDirectory;
    }

    /** Does the request, and returns the message of success. */
    abstract String execute() throws FailedRequestException;

    /** Begins the message of a failure. */
    abstract String failure();

    @Override
    public final Integer call() {
        if (data != null && dataFile != null) {
            terminal.failure("Only one of --data and --data-file allowed in the same " + spec.name() + " command");
            return 1;
        }
        try {
            terminal.success(execute());
            return 0;
        } catch (FailedRequestException e) {
            terminal.failure(failure() + e.messageWithHint());
            return 1;
        }
    }

    /** The data of the flags; empty if there is none. */
    final byte[] data() throws FailedRequestException {
        if (data != null) {
            return data.getBytes(StandardCharsets.UTF_8);
        }
        if (dataFile == null) {
            return new byte[0];
        }
        Path file = workingDirectory.resolve(dataFile);
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new FailedRequestException(
                    "--data-file " + file + " cannot be read: " + FileErrors.describe(e) + " (expected: a file)");
        }
    }

    /** The message for an application that is not running. */
    abstract String notFound();

    /** Sends a request to the API of an application, whatever the status of the response is. */
    final ApiResponse send(String appId, String verb, String path, String contentType, byte[] body)
            throws FailedRequestException {
        List<RegisteredApp> apps = applications.withId(appId);
        if (socketFolder == null && apps.isEmpty()) {
            throw new FailedRequestException(notFound() + " " + applications.hint(appId));
        }
        ApiConnection api = socketFolder == null
                ? ApiConnection.toApp(apps.get(0), environment)
                : ApiConnection.toSocket(workingDirectory.resolve(socketFolder), appId, environment);
        return api.send(verb, "v1.0/" + path, contentType, body, null);
    }

    static String encode(String text) {
        return ApiConnection.encode(text);
    }
}
