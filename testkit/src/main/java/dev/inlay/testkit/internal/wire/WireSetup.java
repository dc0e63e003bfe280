package dev.inlay.testkit.internal.wire;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the runtime that the cases of a file need, as the line {@code @ api-token: secret}. In addition,
 * there is an application with the app id {@code app} ({@link EchoApplication}).
 */
public final class WireSetup {

    private final Map<String, String> directives = new LinkedHashMap<>();
    private String schedulerAddress = "";
    private String placementAddress = "";

    WireSetup() {}

    /** Reads settings, one a line, as in {@code .wire} files. */
    public static WireSetup parse(String text) {
        WireSetup setup = new WireSetup();
        text.lines().forEach(setup::read);
        return setup;
    }

    /** Reads one setting: {@code @ name: value}. */
    void read(String line) {
        int colon = line.indexOf(':');
        set(line.substring(1, colon).strip(), line.substring(colon + 1).strip());
    }

    private void set(String name, String value) {
        if (!List.of(
                        "resources",
                        "configuration",
                        "api-token",
                        "allowed-origins",
                        "max-body-size",
                        "public-port",
                        "scheduler",
                        "actors")
                .contains(name)) {
            throw new IllegalArgumentException("unknown directive '" + name + "'");
        }
        directives.put(name, value);
    }

    /**
     * The names of the manifest files, in the folder of the {@code .wire} files; empty for a runtime without
     * components.
     */
    public List<String> resources() {
        return names("resources");
    }

    private List<String> names(String directive) {
        String names = directives.getOrDefault(directive, "");
        return names.isEmpty()
                ? List.of()
                : Arrays.stream(names.split(",")).map(String::strip).toList();
    }

    /** The name of the file with the Configuration; null for none. */
    public @Nullable String configuration() {
        return directives.get("configuration");
    }

    /** The API token that callers must send; null for none. */
    public @Nullable String apiToken() {
        return directives.get("api-token");
    }

    /** The origins that CORS accepts; empty for no CORS. */
    public String allowedOrigins() {
        return directives.getOrDefault("allowed-origins", "");
    }

    /** The largest body, in bytes; 0 for the default. */
    public int maxBodySize() {
        return Integer.parseInt(directives.getOrDefault("max-body-size", "0"));
    }

    /** Whether the runtime has a scheduler for jobs. */
    boolean needsScheduler() {
        return Boolean.parseBoolean(directives.get("scheduler"));
    }

    void setSchedulerAddress(String address) {
        schedulerAddress = address;
    }

    /** Host and port of the scheduler; empty for none. */
    public String schedulerAddress() {
        return schedulerAddress;
    }

    /** The actor types that the application hosts. With them, the runtime has placement. */
    public List<String> actorTypes() {
        return names("actors");
    }

    void setPlacementAddress(String address) {
        placementAddress = address;
    }

    /** Host and port of the placement service; empty for none. */
    public String placementAddress() {
        return placementAddress;
    }

    /** Whether the runtime has a public port. */
    public boolean publicPort() {
        return Boolean.parseBoolean(directives.getOrDefault("public-port", "false"));
    }
}
