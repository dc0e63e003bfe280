package dev.inlay.testkit.internal.daprd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs Dapr's sidecar, {@code daprd}, to compare the behaviour of Inlay with it, or another program with the same
 * flags. It listens on free ports of the loopback interface and registers as {@code 127.0.0.1}. Methods block.
 *
 * <p>The environment variable {@code DAPR_BIN} names the program, unless the test sets another ({@link
 * Builder#program}). Without either the running test is skipped; it fails if the variable names no program.
 */
public final class Daprd implements AutoCloseable {

    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(30);
    private static final int NO_CONTENT = 204;

    private final HttpClient http = HttpClient.newHttpClient();
    private final String appId;
    private final ChildProcess process;
    private final Ports ports;

    private Daprd(String appId, ChildProcess process, Ports ports) {
        this.appId = appId;
        this.process = process;
        this.ports = ports;
    }

    private record Ports(int http, int grpc, int internal, int metrics, int profile, int open) {

        static Ports find() {
            List<Integer> free = FreePorts.find(6);
            return new Ports(free.get(0), free.get(1), free.get(2), free.get(3), free.get(4), free.get(5));
        }
    }

    /** Starts the description of a daprd. */
    public static Builder withAppId(String appId) {
        return new Builder(appId);
    }

    /** Configures and starts a sidecar. */
    public static final class Builder {

        private final String appId;
        private final List<String> resources = new ArrayList<>();
        private final List<String> flags = new ArrayList<>();
        private final Map<String, String> environment = new TreeMap<>();
        private @Nullable String configuration;
        private @Nullable List<String> program;
        private boolean metrics;
        private boolean publicPort;

        private Builder(String appId) {
            this.appId = appId;
        }

        /** Another program with the same flags. */
        public Builder program(Path executable) {
            return program(List.of(executable.toString()));
        }

        /** Runs another program in place of daprd: an executable and its first arguments. It must take daprd's flags. */
        public Builder program(List<String> command) {
            program = List.copyOf(command);
            return this;
        }

        /** Adds a manifest: one YAML document. */
        public Builder resource(String manifest) {
            resources.add(manifest);
            return this;
        }

        /** Sets the Configuration: one YAML document. */
        public Builder configuration(String manifest) {
            configuration = manifest;
            return this;
        }

        /** Sets the HTTP port of its application. */
        public Builder appPort(int port) {
            return flag("--app-port=" + port);
        }

        /** Serves metrics at {@link Daprd#metricsPort()}. */
        public Builder metrics() {
            metrics = true;
            return this;
        }

        /** Serves health and metadata at {@link Daprd#publicPort()}, too. */
        public Builder publicPort() {
            publicPort = true;
            return this;
        }

        /** Adds a flag of the command line, as {@code --log-level=debug}. */
        public Builder flag(String flag) {
            flags.add(flag);
            return this;
        }

        /** Adds an environment variable. */
        public Builder environment(String name, String value) {
            environment.put(name, value);
            return this;
        }

        /**
         * Starts the program and waits until its API responds. Manifests and log are written to the folder.
         *
         * @param folder a folder for its log and its manifests; manifests that are in {@code resources} already are read, too
         */
        public Daprd start(Path folder) throws IOException {
            Ports ports = Ports.find();
            List<String> command =
                    new ArrayList<>(program == null ? List.of(dapr(System.getenv("DAPR_BIN"))) : program);
            command.addAll(List.of(
                    "--app-id=" + appId,
                    "--resources-path=" + writeResources(folder),
                    "--dapr-http-port=" + ports.http(),
                    "--dapr-grpc-port=" + ports.grpc(),
                    "--dapr-internal-grpc-port=" + ports.internal(),
                    "--profile-port=" + ports.profile(),
                    "--metrics-port=" + ports.metrics(),
                    "--metrics-listen-address=127.0.0.1",
                    "--enable-metrics=" + metrics,
                    "--dapr-listen-addresses=127.0.0.1"));
            if (publicPort) {
                command.add("--dapr-public-port=" + ports.open());
            }
            if (configuration != null) {
                command.add("--config=" + Files.writeString(folder.resolve("configuration.yaml"), configuration));
            }
            command.addAll(flags);
            Map<String, String> variables = new TreeMap<>(Map.of("DAPR_HOST_IP", "127.0.0.1"));
            variables.putAll(environment);
            Daprd daprd = new Daprd(appId, ChildProcess.start(command, variables, folder.resolve("daprd.log")), ports);
            daprd.process.awaitReady(daprd::isHealthy);
            return daprd;
        }

        private Path writeResources(Path folder) throws IOException {
            Path manifests = Files.createDirectories(folder.resolve("resources"));
            for (String resource : resources) {
                Files.writeString(Files.createTempFile(manifests, "resource", ".yaml"), resource);
            }
            return manifests;
        }
    }

    /** Checks the value of {@code DAPR_BIN}: with a mistyped one, tests that were asked for must not be skipped. */
    static String dapr(@Nullable String binary) {
        assumeTrue(binary != null, "skipped: set DAPR_BIN to the path of a daprd binary to compare Inlay with it");
        Path file = Path.of(String.valueOf(binary));
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            throw new IllegalStateException("DAPR_BIN is '" + binary
                    + "', which is no executable file. Set it to the absolute path of daprd, or unset it.");
        }
        return file.toString();
    }

    private boolean isHealthy() {
        return send("GET", "/v1.0/healthz/outbound", "").statusCode() == NO_CONTENT;
    }

    /** Waits until the start of the sidecar is complete, which includes its first requests to the application. */
    public Daprd awaitApplication() {
        process.awaitReady(() -> send("GET", "/v1.0/healthz", "").statusCode() == NO_CONTENT);
        return this;
    }

    public String appId() {
        return appId;
    }

    public int httpPort() {
        return ports.http();
    }

    public int grpcPort() {
        return ports.grpc();
    }

    /** The port for other instances. */
    public int internalPort() {
        return ports.internal();
    }

    public int metricsPort() {
        return ports.metrics();
    }

    public int publicPort() {
        return ports.open();
    }

    /** The URI of a path of its HTTP API. */
    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + ports.http() + path);
    }

    /**
     * Sends a request to its HTTP API.
     *
     * @param body the body; empty for none
     * @param headers names and values, alternating
     */
    public HttpResponse<byte[]> send(String method, String path, String body, String... headers) {
        return send(uri(path), method, body, headers);
    }

    /** Sends a request to another of its ports, as {@link #send(String, String, String, String...)} does. */
    public HttpResponse<byte[]> send(URI uri, String method, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .timeout(RESPONSE_LIMIT)
                .method(
                        method,
                        body.isEmpty()
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(body, StandardCharsets.UTF_8));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return http.send(request.build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The lines it has logged so far. */
    public List<String> log() {
        return process.lines();
    }

    public ChildProcess process() {
        return process;
    }

    @Override
    public void close() {
        process.close();
    }
}
