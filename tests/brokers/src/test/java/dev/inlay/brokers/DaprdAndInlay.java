package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A daprd and an embedded runtime as instances of one application, with the same manifests. */
record DaprdAndInlay(Daprd daprd, InlayRuntime inlay) implements AutoCloseable {

    static final String NEEDS_DAPRD = "set DAPR_BIN to the path of a daprd binary to run Inlay beside it";

    private static final String APP_ID = "shop";
    private static final String NAMESPACE = "sales";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** daprd has opened its components before Inlay starts. */
    static DaprdAndInlay start(Path folder, List<String> manifests) throws IOException {
        Daprd.Builder builder = Daprd.withAppId(APP_ID).environment("NAMESPACE", NAMESPACE);
        manifests.forEach(builder::resource);
        Daprd daprd = builder.start(folder);
        try {
            return new DaprdAndInlay(daprd, startInlay(folder, manifests));
        } catch (IOException | RuntimeException e) {
            daprd.close();
            throw e;
        }
    }

    static InlayRuntime startInlay(Path folder, List<String> manifests) throws IOException {
        Path resources = Files.createTempDirectory(folder, "inlay");
        Files.writeString(resources.resolve("components.yaml"), String.join("\n---\n", manifests));
        InlayRuntime runtime = InlayRuntimes.builder(RuntimeOptions.of(APP_ID)
                        .withNamespace(NAMESPACE)
                        .withHostAddress("127.0.0.1")
                        .withResourcesPaths(List.of(resources)))
                .build();
        await(runtime.start());
        return runtime;
    }

    static String manifest(String name, String type, String version, Map<String, String> metadata) {
        String fields = metadata.entrySet().stream()
                .map(field -> "{name: " + field.getKey() + ", value: '" + field.getValue() + "'}")
                .collect(Collectors.joining(", "));
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: %s}
                spec: {type: %s, version: %s, initTimeout: 30s, metadata: [%s]}
                """.formatted(name, type, version, fields);
    }

    /** Sends JSON to daprd, with apostrophes for its quotation marks. */
    HttpResponse<byte[]> post(String path, String body) {
        return daprd.send("POST", path, body.replace('\'', '"'), "content-type", "application/json");
    }

    static JsonNode json(HttpResponse<byte[]> response) {
        if (response.statusCode() != 200) {
            throw new AssertionError(
                    "daprd responded with " + response.statusCode() + ": " + new String(response.body(), UTF_8));
        }
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode json(Object value) {
        return JSON.valueToTree(value);
    }

    @Override
    public void close() {
        daprd.close();
        await(inlay.stop());
    }
}
