package dev.inlay.services.s3;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every manifest has an endpoint, a region and keys, so that the SDK looks for none of them. */
class S3BindingTests extends OutputBindingKit {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static SeaweedServer server;

    private final String prefix = UUID.randomUUID() + "/";
    private final AtomicInteger count = new AtomicInteger();
    private final List<OutputBinding> others = new ArrayList<>();

    @BeforeAll
    static void startServer() throws IOException {
        server = SeaweedServer.shared();
    }

    @AfterEach
    void closeOthers() {
        others.forEach(other -> await(other.close()));
    }

    private static TestManifest manifest() {
        return TestManifest.of("bindings.aws.s3")
                .with(Map.of("bucket", "kit", "awsRegion", "us-east-1", "endpoint", server.address()))
                .with(Map.of("disableSSL", "true", "forcePathStyle", "true"))
                .with(Map.of("accessKey", SeaweedServer.ACCESS_KEY, "secretKey", SeaweedServer.SECRET_KEY));
    }

    private OutputBinding open(TestManifest manifest) {
        OutputBinding binding = manifest.create(OutputBinding.class);
        others.add(binding);
        await(binding.init());
        return binding;
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest().with("secretKey", wrongSecret).create(OutputBinding.class);
    }

    @Override
    protected boolean logsInAtInit() {
        return false;
    }

    @Override
    protected Restart restart() {
        return server;
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest(
                "create",
                Base64.getEncoder().encode(payload),
                Map.of("key", prefix + count.incrementAndGet(), "decodeBase64", "true"));
    }

    @Override
    protected List<byte[]> written() throws IOException {
        return list("").findValuesAsText("Key").stream()
                .map(key -> result(binding().invoke(request("get", "", Map.of("key", key))))
                        .data())
                .toList();
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        String key = prefix + "invalid";
        return List.of(
                request("get", "", Map.of()),
                request("get", "", Map.of("key", key)),
                request("delete", "", Map.of()),
                request("create", "x", Map.of("key", "../other/a")),
                request("create", "x", Map.of("key", key, "decodeBase64", "true")),
                request("create", "x", Map.of("key", key, "Content-Type", "a\r\nx-amz-acl: public-read")),
                request("create", "x", Map.of("key", key, "tags", "a")),
                request("create", "x", Map.of("key", key, "presignTTL", "200h")),
                request("presign", "", Map.of("key", key)),
                request("list", "{", Map.of()),
                request("list", "{\"maxResults\": \"2\"}", Map.of()),
                request("bulkDelete", "{}", Map.of()),
                request("bulkGet", "{\"items\": [{}], \"concurrency\": 0}", Map.of()));
    }

    private static BindingRequest request(String operation, String data, Map<String, String> metadata) {
        return new BindingRequest(operation, data.getBytes(UTF_8), metadata);
    }

    /** In the data, {@code '} stands for a quote and {@code ~} for the prefix of this test. */
    private JsonNode json(OutputBinding binding, String operation, String data, Map<String, String> metadata)
            throws IOException {
        String json = data.replace('\'', '"').replace("~", prefix);
        return JSON.readTree(
                result(binding.invoke(request(operation, json, metadata))).data());
    }

    private JsonNode list(String more) throws IOException {
        return json(binding(), "list", "{'prefix': '~'" + more + "}", Map.of());
    }

    private String get(String name, String encodeBase64) {
        BindingRequest get = request("get", "", Map.of("key", prefix + name, "encodeBase64", encodeBase64));
        return new String(result(binding().invoke(get)).data(), UTF_8);
    }

    @Test
    void an_object_is_created_read_through_a_presigned_url_and_deleted() throws IOException {
        String name = "a b+ü?#%.txt";
        Map<String, String> key = Map.of("key", prefix + name, "presignTTL", "15m");
        Map<String, String> options = new HashMap<>(key);
        options.putAll(Map.of("Content-Type", "text/csv", "tags", "a=1 2, b=x+y", "storageClass", "STANDARD_IA"));

        JsonNode created = json(binding(), "create", "'one\\ntwo'", options);

        assertThat(created.get("location").asText())
                .isEqualTo("http://" + server.address() + "/kit/" + prefix + "a%20b%2B%C3%BC%3F%23%25.txt");
        assertThat(created.has("versionID")).isTrue();
        assertThat(get(name, "")).isEqualTo("one\ntwo");
        assertThat(get(name, "true")).isEqualTo("b25lCnR3bw==");
        assertThat(list("").findValuesAsText("StorageClass")).containsExactly("STANDARD_IA");
        for (JsonNode response : List.of(created, json(binding(), "presign", "", key))) {
            String url = response.get("presignURL").asText();
            assertThat(url).startsWith("http://" + server.address() + "/").contains("X-Amz-Expires=900");
            URLConnection download = URI.create(url).toURL().openConnection();
            try (InputStream content = download.getInputStream()) {
                assertThat(content).hasContent("one\ntwo");
                assertThat(download.getContentType()).isEqualTo("text/csv");
                assertThat(download.getHeaderField("x-amz-tagging-count")).isEqualTo("2");
            }
        }

        assertThat(await(binding().invoke(request("delete", "", key)))).isNull();
        assertThat(failureOf(binding().invoke(request("get", "", key)))).hasMessage("object not found");
    }

    @Test
    void an_object_without_a_key_gets_one() {
        Map<String, String> key =
                result(binding().invoke(request("create", "{}", Map.of()))).metadata();

        assertThat(result(binding().invoke(request("get", "", key))).data())
                .asString(UTF_8)
                .isEqualTo("{}");
    }

    @Test
    void a_list_may_be_empty_and_comes_in_pages() throws IOException {
        assertThat(list("").get("Contents").isNull()).isTrue();
        for (String name : List.of("a", "b", "c", "d/1", "d/2")) {
            json(binding(), "create", "x", Map.of("key", prefix + name));
        }

        List<String> keys = new ArrayList<>();
        String marker = "";
        for (int page = 1; page <= 3; page++) {
            JsonNode listed = list(", 'MaxResults': 2, 'marker': '" + marker + "'");
            listed.findValuesAsText("Key").forEach(key -> keys.add(key.replace(prefix, "")));
            assertThat(listed.get("IsTruncated").asBoolean()).isEqualTo(page < 3);
            marker = listed.get("NextMarker").asText();
        }

        assertThat(keys).containsExactly("a", "b", "c", "d/1", "d/2");
        assertThat(list(", 'delimiter': '/'").get("CommonPrefixes").findValuesAsText("Prefix"))
                .containsExactly(prefix + "d/");
    }

    @Test
    void each_item_of_a_bulk_operation_has_a_result() throws IOException {
        JsonNode created =
                json(binding(), "bulkCreate", "{'items': [{'key': '~a', 'data': 'A'}, {'key': '~b'}, {}]}", Map.of());
        assertThat(created.findValuesAsText("location")).hasSize(1);
        assertThat(created.findValuesAsText("error"))
                .containsExactly("either data or filePath is required", "key is required");

        assertThat(json(binding(), "bulkGet", "{'items': [{'key': '~b'}, {'key': '~a'}]}", Map.of())
                        .toString()
                        .replace(prefix, ""))
                .isEqualTo("[{\"key\":\"b\",\"error\":\"object not found\"},{\"key\":\"a\",\"data\":\"A\"}]");

        assertThat(json(binding(), "bulkDelete", "{'keys': ['~a', '~b']}", Map.of())
                        .findValues("error"))
                .isEmpty();
        assertThat(written()).isEmpty();
    }

    @Test
    void an_object_that_is_no_text_is_only_returned_in_base64_by_a_bulk_operation() throws IOException {
        Map<String, String> encoded = Map.of("key", prefix + "a", "decodeBase64", "true");
        Calls.await(DataOrigin.BYTES.mark(binding().invoke(request("create", "\"/w==\"", encoded))));
        String items = "{'items': [{'key': '~a'}]}";

        assertThat(json(binding(), "bulkGet", items, Map.of()).findValuesAsText("error"))
                .singleElement()
                .asString()
                .contains("encodeBase64");
        assertThat(json(binding(), "bulkGet", items, Map.of("encodeBase64", "true"))
                        .findValuesAsText("data"))
                .containsExactly("/w==");
    }

    @Test
    void requests_reach_local_files_only_in_the_file_root(@TempDir Path outside) throws IOException {
        Path root = Files.createDirectory(outside.resolve("root"));
        Path secret = Files.writeString(outside.resolve("secret"), "kept");
        Path report = Files.writeString(root.resolve("report"), "the report");
        Files.createSymbolicLink(root.resolve("link"), secret);
        OutputBinding confined = open(manifest().with("fileRoot", root.toString()));

        assertThat(failureOf(binding().invoke(request("create", "", Map.of("filePath", report.toString())))))
                .hasMessageContaining("set fileRoot");
        json(confined, "create", "", Map.of("key", prefix + "a", "filePath", report.toString()));
        json(confined, "bulkGet", "{'items': [{'key': '~a', 'filePath': 'in/copy'}]}", Map.of());
        assertThat(root.resolve("in/copy")).hasContent("the report");

        for (String path : List.of("../secret", "link", secret.toString())) {
            assertThat(failureOf(confined.invoke(request("create", "", Map.of("filePath", path)))))
                    .hasMessageContaining("does not leave fileRoot");
            for (String operation : List.of("bulkGet", "bulkCreate")) {
                String items = "{'items': [{'key': '~a', 'filePath': '" + path + "'}]}";
                assertThat(json(confined, operation, items, Map.of()).toString())
                        .contains("does not leave fileRoot");
            }
        }
        assertThat(secret).hasContent("kept");
        assertThat(get("a", "")).isEqualTo("the report");

        json(open(manifest().with("filePath", secret.toString())), "create", "", Map.of("key", prefix + "b"));
        assertThat(get("b", "")).isEqualTo("kept");
    }

    @Test
    void the_certificate_of_the_server_is_verified_unless_the_manifest_says_otherwise() throws IOException {
        TestManifest secure = manifest().with("disableSSL", "false").with("endpoint", server.tlsAddress());

        assertThat(failureOf(open(secure).invoke(write(new byte[1])))).hasStackTraceContaining("SSLHandshakeException");
        result(open(secure.with("insecureSSL", "true")).invoke(write(new byte[1])));

        assertThat(written()).hasSize(1);
    }

    @Test
    void a_client_that_cannot_be_created_leaves_no_files_open(@TempDir Path folder) throws IOException {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        Path broken = Files.writeString(folder.resolve("config"), "[default");
        int calls = 30;
        System.setProperty("aws.configFile", broken.toString());
        try {
            assertThat(failureOf(binding().invoke(write(new byte[1])))).hasStackTraceContaining("rofile");
            long before = system.getOpenFileDescriptorCount();

            for (int i = 0; i < calls; i++) {
                assertThat(failureOf(binding().invoke(write(new byte[1])))).hasStackTraceContaining("rofile");
            }

            assertThat(system.getOpenFileDescriptorCount()).isLessThan(before + calls);
        } finally {
            System.clearProperty("aws.configFile");
        }
        result(binding().invoke(write(new byte[1])));
    }

    @ParameterizedTest
    @CsvSource({"secretKey,''", "endpoint,ftp://127.0.0.1", "trustAnchorArn,arn"})
    void an_invalid_manifest_is_refused(String field, String value) {
        assertThatThrownBy(() -> manifest().with(field, value).create(OutputBinding.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining(field);
    }
}
