package dev.inlay.testkit.internal.wire;

import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A runtime in a process of its own that accepts daprd's flags: daprd itself, or Inlay's sidecar. */
public final class ProcessTarget implements WireTarget {

    private final EchoApplication application;
    private final Daprd daprd;

    /**
     * Starts the process and waits until it is healthy.
     *
     * @param program its path, or the command with its arguments
     * @param folder an empty folder for manifests, stores and the log
     */
    public ProcessTarget(List<String> program, Path folder, WireSetup setup) throws IOException {
        this.application = new EchoApplication(setup.actorTypes());
        Daprd.Builder builder = Daprd.withAppId("app")
                .program(program)
                .appPort(application.address().getPort())
                .flag("--allowed-origins=" + setup.allowedOrigins());
        writeResources(setup, folder);
        String configuration = setup.configuration();
        if (configuration != null) {
            builder.configuration(read(configuration, folder));
        }
        String apiToken = setup.apiToken();
        if (apiToken != null) {
            builder.environment("DAPR_API_TOKEN", apiToken);
        }
        if (setup.publicPort()) {
            builder.publicPort();
        }
        if (!setup.schedulerAddress().isEmpty()) {
            builder.flag("--scheduler-host-address=" + setup.schedulerAddress());
        }
        if (!setup.placementAddress().isEmpty()) {
            builder.flag("--placement-host-address=" + setup.placementAddress());
        }
        if (setup.maxBodySize() > 0) {
            builder.flag("--max-body-size=" + setup.maxBodySize());
        }
        this.daprd = builder.start(folder).awaitApplication();
    }

    /** Writes the manifests of a setup to a folder and returns that folder. */
    public static Path writeResources(WireSetup setup, Path folder) throws IOException {
        Path resources = Files.createDirectories(folder.resolve("resources"));
        for (String name : setup.resources()) {
            copy(name, folder, resources);
        }
        return resources;
    }

    /** Copies a file from the folder of the {@code .wire} files and replaces {@code $(folder)} in it. */
    public static Path copy(String name, Path folder, Path target) throws IOException {
        Files.createDirectories(target);
        return Files.writeString(target.resolve(name), read(name, folder));
    }

    private static String read(String name, Path folder) throws IOException {
        try (InputStream stream = ProcessTarget.class.getResourceAsStream(name)) {
            String text = new String(
                    Objects.requireNonNull(stream, () -> "no resource " + name).readAllBytes(), StandardCharsets.UTF_8);
            return text.replace("$(folder)", folder.toString());
        }
    }

    @Override
    public InetSocketAddress api() {
        return new InetSocketAddress("127.0.0.1", daprd.httpPort());
    }

    @Override
    public InetSocketAddress publicPort() {
        return new InetSocketAddress("127.0.0.1", daprd.publicPort());
    }

    @Override
    public Map<String, String> variables() {
        return Map.of("appPort", String.valueOf(application.address().getPort()));
    }

    @Override
    public void close() {
        daprd.close();
        application.close();
    }
}
