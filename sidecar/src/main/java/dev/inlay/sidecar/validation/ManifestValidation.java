package dev.inlay.sidecar.validation;

import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.reload.FolderSource;
import dev.inlay.internal.endpoint.ApiConfiguration;
import dev.inlay.process.internal.log.JavaLogging;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.process.internal.log.LogSettings;
import dev.inlay.process.internal.log.Severity;
import dev.inlay.time.TimeSource;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Validates manifests as a start does, but starts and connects nothing. Answers each line of the standard input, a {@link Request} in
 * JSON, with a line that is a {@link Reply}. One process serves a whole project, which can have hundreds of applications.
 */
public final class ManifestValidation {

    private static final JsonCodec JSON = JsonCodec.standard();

    /** @param kubernetes whether the manifests are for a cluster, which has a built-in secret store */
    public record Request(
            String appId, String namespace, List<String> resources, List<String> configurations, boolean kubernetes) {}

    /**
     * @param errors what prevents the start
     * @param warnings what the start logs and goes on without
     */
    public record Reply(List<String> errors, List<String> warnings) {}

    private ManifestValidation() {}

    public static void main(String[] arguments) throws IOException {
        JavaLogging.redirect();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.writeBytes(JSON.encode(validate(decode(line, Request.class))));
            System.out.println();
        }
    }

    /** Takes over the log of the process, because the runtime reports warnings there. */
    static Reply validate(Request request) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        LogOutput.ofProcess().configure(new LogSettings(Severity.WARN, true, "", "", ""));
        LogOutput.ofProcess().redirectTo(log);
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<String> variables = new ArrayList<>();
        for (Fault fault : faults(request, variables)) {
            if (variables.contains(fault.source() + " " + fault.field())) {
                warnings.add(fault.source() + ": " + fault.field() + ": needs its environment variable");
            } else {
                errors.add(fault.toString());
            }
        }
        log.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> String.valueOf(decode(line, Map.class).get("msg")))
                .forEach(warnings::add);
        return new Reply(
                errors.stream().distinct().toList(),
                warnings.stream().distinct().toList());
    }

    /** @param variables receives the fields whose values are environment variables, which only the application's own start knows */
    private static List<Fault> faults(Request request, List<String> variables) {
        RuntimeOptions options = RuntimeOptions.of(request.appId()).withNamespace(request.namespace());
        FolderSource folders = new FolderSource(
                options.app(), paths(request.resources()), paths(request.configurations()), TimeSource.system());
        List<Fault> faults = new ArrayList<>();
        try {
            Manifests manifests = folders.readAll();
            manifests
                    .resources(ResourceKind.COMPONENT)
                    .forEach(resource -> ComponentResources.readLeniently(resource).metadata().stream()
                            .filter(MetadataItem.EnvRef.class::isInstance)
                            .forEach(item -> variables.add(resource.source() + " spec.metadata[" + item.name() + "]")));
            RuntimeBuilder builder =
                    new RuntimeBuilder(options).manifests(folders, manifests).environment(ManifestValidation::variable);
            if (request.kubernetes()) {
                builder.defaultComponent(ComponentManifest.of(
                        "kubernetes",
                        "secretstores.kubernetes",
                        "v1",
                        Map.of(),
                        ResourceSource.of("the built-in store")));
            }
            try {
                builder.validate();
            } catch (InvalidManifestException e) {
                faults.addAll(e.faults());
            }
            ApiConfiguration.of(manifests.configuration(), ManifestValidation::variable);
        } catch (InvalidManifestException e) {
            faults.addAll(e.faults());
        }
        return faults;
    }

    /** The result must not depend on the terminal in which the check runs. */
    private static @Nullable String variable(String name) {
        return name.equals("POD_NAME") ? "pod" : null;
    }

    private static List<Path> paths(List<String> names) {
        return names.stream().map(Path::of).toList();
    }

    private static <T> T decode(String line, Class<T> type) {
        return type.cast(Objects.requireNonNull(JSON.decode(line.getBytes(StandardCharsets.UTF_8), type)));
    }
}
