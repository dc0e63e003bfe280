package dev.inlay.cli.local;

import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.terminal.FileErrors;
import dev.inlay.cli.terminal.Terminal;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that sends data to the API of a running application. */
@Command
abstract class ApiCommand implements Callable<Integer> {

    private static final Pattern ERROR_CODE = Pattern.compile("ERR_[A-Z_]+");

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
            terminal.failure(failure() + e.getMessage() + hint(String.valueOf(e.getMessage())));
            return 1;
        }
    }

    /** Names the command that explains the code of an error, if there is one. */
    private static String hint(String message) {
        Matcher code = ERROR_CODE.matcher(message);
        return code.find() ? System.lineSeparator() + "    See: inlay explain " + code.group() : "";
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
        try {
            int port = apps.isEmpty() ? 0 : apps.get(0).ports().http();
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + port + "/v1.0/" + path))
                    .header("content-type", contentType)
                    .method(verb.toUpperCase(Locale.ROOT), BodyPublishers.ofByteArray(body));
            String token = environment.getOrDefault("DAPR_API_TOKEN", "");
            if (!token.isEmpty()) {
                request.header("dapr-api-token", token);
            }
            return socketFolder == null
                    ? sendToPort(apps.get(0), request.build())
                    : sendToSocket(
                            workingDirectory.resolve(socketFolder).resolve("dapr-" + appId + "-http.socket"),
                            request.build(),
                            body);
        } catch (IllegalArgumentException e) {
            throw new FailedRequestException("invalid request: " + e.getMessage());
        }
    }

    private static ApiResponse sendToSocket(Path socket, HttpRequest request, byte[] body)
            throws FailedRequestException {
        try {
            return UnixSocketClient.send(socket, request, body);
        } catch (IOException e) {
            throw new FailedRequestException("the socket " + socket + " does not answer: " + e.getMessage()
                    + " (expected: a running application, and the same folder as in inlay run --unix-domain-socket)");
        }
    }

    private static ApiResponse sendToPort(RegisteredApp app, HttpRequest request) throws FailedRequestException {
        if (app.ports().http() == 0) {
            throw new FailedRequestException("app ID " + app.appId()
                    + " has no API (expected: INLAY_API_ENABLED is not set to false in its environment)");
        }
        try {
            HttpResponse<String> response = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .build()
                    .send(request, BodyHandlers.ofString());
            return new ApiResponse(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new FailedRequestException("the API of " + app.appId() + " does not answer on port "
                    + app.ports().http()
                    + " (expected: an application that has started, with Inlay's starter or a sidecar;"
                    + " -u DIR if it was started with a Unix domain socket)"
                    + (app.logFile().isEmpty() ? "" : ". See: inlay logs " + app.appId()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FailedRequestException("interrupted");
        }
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A request was not possible, or its response is an error. The message is for the user. */
    static final class FailedRequestException extends Exception {

        private static final long serialVersionUID = 1L;

        FailedRequestException(String message) {
            super(message);
        }
    }
}
