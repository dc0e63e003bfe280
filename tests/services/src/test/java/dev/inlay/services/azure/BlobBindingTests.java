package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.JsonCodec;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlobBindingTests extends OutputBindingKit {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();

    private TestManifest manifest() {
        return TestManifest.of("bindings.azure.blobstorage").with(server.container(name));
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest()
                .with("accountKey", Base64.getEncoder().encodeToString(wrongSecret.getBytes(UTF_8)))
                .create(OutputBinding.class);
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", payload, Map.of());
    }

    @Override
    protected List<byte[]> written() {
        BlobContainerClient container = server.containerClient(name);
        return container.listBlobs().stream()
                .map(blob -> container
                        .getBlobClient(blob.getName())
                        .downloadContent()
                        .toBytes())
                .toList();
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        return List.of(
                request("get", ""),
                request("get", "", "blobName", "missing"),
                request("delete", "", "blobName", "missing"),
                request("create", "x", "blobName", "../other/x"),
                request("create", "x", "contentType", "a\r\nb: c"),
                request("create", "x", "contentMD5", "short"),
                request("create", "x", "signTTL", "soon"),
                request("presign", "", "blobName", "a"),
                request("get", "", "blobName", "a", "filePath", "a"),
                request("delete", "", "blobName", "a", "deleteSnapshots", "all"),
                request("list", "[]"),
                request("bulkGet", "{\"prefix\":\"a\"}"),
                request("bulkDelete", "{\"prefix\":\"\"}"),
                request("bulkCreate", "{\"items\":[{\"blobName\":\"a\"}]}"),
                request("bulkDelete", "{\"prefix\":\"a\",\"concurrency\":0}"));
    }

    static BindingRequest request(String operation, String data, String... metadata) {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < metadata.length; i += 2) {
            entries.put(metadata[i], metadata[i + 1]);
        }
        return new BindingRequest(operation, data.getBytes(UTF_8), entries);
    }

    private static String text(OutputBinding binding, String operation, String data, String... metadata) {
        return new String(
                result(binding.invoke(request(operation, data, metadata))).data(), UTF_8);
    }

    @Test
    void a_blob_has_the_name_the_headers_and_the_metadata_of_its_request() {
        String blob = "a/ü %41?#+.txt";
        assertThat(text(binding(), "create", "\"hi\"", "blobName", blob, "contentType", "text/plain", "order-id", "42"))
                .contains("\"blobName\":\"" + blob + "\"", "\"blobURL\":\"http://127.0.0.1:");

        BindingResponse read =
                result(binding().invoke(request("get", "", "blobName", blob, "includeMetadata", "true")));
        assertThat(read.data()).asString(UTF_8).isEqualTo("hi");
        assertThat(read.metadata()).isEqualTo(Map.of("Orderid", "42"));
        assertThat(text(binding(), "list", "{\"include\":{\"metadata\":true}}"))
                .contains(
                        "\"Name\":\"" + blob + "\"",
                        "\"ContentType\":\"text/plain\"",
                        "\"ContentLength\":2",
                        "\"orderid\":\"42\"");
        await(binding().invoke(request("delete", "", "blobName", blob)));
        assertThat(text(binding(), "list", "")).isEqualTo("[]");
    }

    @Test
    void the_marker_of_a_list_leads_to_the_rest() {
        List.of("a1", "a2", "a3", "b").forEach(blob -> text(binding(), "create", "x", "blobName", blob));

        Map<String, String> first = result(binding().invoke(request("list", "{\"prefix\":\"a\",\"maxResults\":2}")))
                .metadata();
        BindingResponse rest = result(
                binding().invoke(request("list", "{\"prefix\":\"a\",\"marker\":\"" + first.get("marker") + "\"}")));

        assertThat(first).containsEntry("number", "2");
        assertThat(rest.metadata()).containsEntry("number", "1").containsEntry("marker", "");
        assertThat(rest.data()).asString(UTF_8).contains("\"a3\"");
    }

    @Test
    void a_presigned_url_needs_no_key() throws IOException {
        text(binding(), "create", "hi", "blobName", "a b/c");
        Map<String, String> signed = JsonCodec.standard()
                .decode(
                        text(binding(), "presign", "", "blobName", "a b/c", "signTTL", "5m")
                                .getBytes(UTF_8),
                        Map.class);

        try (var body = URI.create(Objects.requireNonNull(signed.get("presignURL")))
                .toURL()
                .openStream()) {
            assertThat(body).hasContent("hi");
        }
    }

    @Test
    void a_shared_access_signature_logs_in_and_is_in_no_response_or_error() {
        String sas = server.containerClient(name)
                .generateSas(new BlobServiceSasSignatureValues(
                        TimeSource.system().now().plusSeconds(600).atOffset(ZoneOffset.UTC),
                        BlobContainerSasPermission.parse("cw")));
        OutputBinding signed = TestManifest.of("bindings.azure.blobstorage")
                .with(Map.of(
                        "containerName",
                        name,
                        "disableEntityManagement",
                        "true",
                        "connectionString",
                        "BlobEndpoint=" + server.container(name).get("endpoint") + "/tester;SharedAccessSignature="
                                + sas))
                .create(OutputBinding.class);
        await(signed.init());
        await(signed.ping());

        assertThat(text(signed, "create", "hi")).doesNotContain("sig=");
        assertThat(failureOf(signed.invoke(request("list", ""))))
                .hasMessageContaining("403")
                .hasMessageNotContaining("sig=")
                .hasNoCause();
        await(signed.close());
    }

    @Test
    void bulk_operations_report_each_blob_and_stay_in_the_file_root(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("source"), "from a file");
        OutputBinding files = manifest().with("fileRoot", root.toString()).create(OutputBinding.class);
        await(files.init());

        assertThat(text(files, "bulkCreate", """
{"items":[{"blobName":"p/a","data":"hi"},{"blobName":"p/b","sourcePath":"source"},{"blobName":"p/c","sourcePath":"../x"}]}""")).containsOnlyOnce("\"error\"").contains("does not leave fileRoot");
        assertThat(text(files, "bulkGet", """
{"items":[{"blobName":"p/a"},{"blobName":"no"}],"prefix":"p/","destinationDir":"out"}""")).isEqualTo("""
[{"blobName":"p/a","data":"aGk="},{"blobName":"no","error":"blob not found"},{"blobName":"p/b","filePath":"out/p/b"}]""");
        assertThat(root.resolve("out/p/b")).hasContent("from a file");
        assertThat(text(files, "bulkDelete", "{\"prefix\":\"p/\",\"blobNames\":[\"p/b\"]}"))
                .isEqualTo("[{\"blobName\":\"p/b\"},{\"blobName\":\"p/a\"}]");
        assertThat(written()).isEmpty();
        await(files.close());
    }
}
