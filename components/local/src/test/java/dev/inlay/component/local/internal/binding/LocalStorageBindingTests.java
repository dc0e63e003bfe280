package dev.inlay.component.local.internal.binding;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStorageBindingTests extends OutputBindingKit {

    @TempDir
    Path outside;

    private Path root() throws IOException {
        return outside.toRealPath().resolve("root");
    }

    private static OutputBinding at(Path folder) {
        return TestManifest.of("bindings.localstorage")
                .with("rootPath", folder.toString())
                .create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBinding() throws IOException {
        return at(root());
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", Base64.getEncoder().encode(payload), Map.of("decodeBase64", "true"));
    }

    @Override
    protected List<byte[]> written() throws IOException {
        List<byte[]> contents = new ArrayList<>();
        try (Stream<Path> files = Files.list(root())) {
            for (Path file : files.toList()) {
                contents.add(Files.readAllBytes(file));
            }
        }
        return contents;
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        return List.of(
                request("get", "", ""),
                request("get", "missing", ""),
                request("delete", "", ""),
                request("delete", "a/..", ""),
                request("delete", "missing", ""),
                request("list", "missing", ""),
                request("create", "nul\0", "x"));
    }

    private static BindingRequest request(String operation, String name, String data) {
        return new BindingRequest(operation, data.getBytes(UTF_8), Map.of("fileName", name));
    }

    private String call(String operation, String name, String data) {
        BindingResponse response = await(binding().invoke(request(operation, name, data)));
        return response == null ? "no response" : new String(response.data(), UTF_8);
    }

    @Test
    void files_are_created_read_listed_and_deleted() throws IOException {
        assertThat(call("list", "", "")).isEqualTo("null");
        assertThat(call("create", "/b/../a/z.txt", "one")).isEqualTo("{\"fileName\":\"a/z.txt\"}");
        call("create", "a.txt", "two");
        Files.createFile(root().resolve(".inlay-" + UUID.randomUUID() + ".tmp"));

        assertThat(call("get", "a/z.txt", "")).isEqualTo("one");
        assertThat(call("list", "", "")).isEqualTo("[\"" + root() + "/a/z.txt\",\"" + root() + "/a.txt\"]");
        assertThat(call("delete", "a/z.txt", "")).isEqualTo("no response");
        assertThat(call("list", "a", "")).isEqualTo("null");
        assertThat(failureOf(binding().invoke(request("create", "a", "x")))).hasMessageContaining("is a folder");
        assertThat(failureOf(binding().invoke(request("get", "a", "")))).hasMessageContaining("not a regular file");
    }

    @Test
    void a_caller_of_the_api_must_say_whether_its_data_are_base64() throws IOException {
        assertThatThrownBy(() -> stored(binding(), DataOrigin.HTTP, "\"aGk=\"", ""))
                .hasMessageContaining("cure: decodeBase64");

        assertThat(stored(binding(), DataOrigin.HTTP, "\"aGk=\"", "true")).isEqualTo("hi");
        assertThat(stored(binding(), DataOrigin.HTTP, "\"aGk=\"", "false")).isEqualTo("aGk=");
    }

    @Test
    void quotes_are_removed_as_in_dapr() {
        Map.of(
                        "\"a \\\"b\\\"\\n\\u00fc\"", "a \"b\"\nü",
                        "aGk", "aGk",
                        "\"a\" \"b\"", "\"a\" \"b\"",
                        "{\"a\":1}", "{\"a\":1}")
                .forEach((data, content) -> {
                    call("create", "file", data);
                    assertThat(call("get", "file", "")).as(data).isEqualTo(content);
                });
    }

    @Test
    void no_name_and_no_link_leaves_the_folder() throws IOException {
        Path secret = Files.writeString(outside.resolve("root-secret"), "kept");
        Files.createSymbolicLink(root().resolve("file"), secret);
        Files.createSymbolicLink(root().resolve("folder"), outside);
        Files.createSymbolicLink(root().resolve("dangling"), outside.resolve("new"));

        for (String name : List.of(
                "..", "../root-secret", "a/../../new", "file", "folder", "folder/new/deep", "dangling", "dangling/x")) {
            for (String operation : binding().operations()) {
                assertThat(failureOf(binding().invoke(request(operation, name, "x"))))
                        .as("%s %s", operation, name)
                        .hasMessageContaining("does not leave rootPath");
            }
        }

        assertThat(call("list", "", "")).doesNotContain("secret");
        assertThat(secret).hasContent("kept");
        assertThat(outside.toFile().list()).containsExactlyInAnyOrder("root", "root-secret");
    }

    @Test
    void a_file_is_replaced_at_once_and_keeps_its_permissions() throws IOException {
        call("create", "file", "the old");
        Path file = Files.setPosixFilePermissions(root().resolve("file"), PosixFilePermissions.fromString("rw-------"));
        Files.createSymbolicLink(root().resolve("link"), file);

        try (InputStream reader = Files.newInputStream(file)) {
            call("create", "link", "a newer one!");
            assertThat(reader).hasContent("the old");
        }

        assertThat(file).hasContent("a newer one!");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void a_file_is_no_root() throws IOException {
        assertThat(failureOf(at(Files.createFile(outside.resolve("file"))).init()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("not a directory");
    }

    @Test
    void the_objects_and_bytes_of_a_bean_are_stored_unchanged() throws IOException {
        for (String json : List.of("1234", "true")) {
            assertThat(stored(binding(), DataOrigin.JSON, json, "")).isEqualTo(json);
        }
        for (String bytes : List.of("20250301\n", "\n", "\"quoted\"", "dGVh\r\ndGVh")) {
            assertThat(stored(binding(), DataOrigin.BYTES, bytes, "")).isEqualTo(bytes);
        }
    }

    @Test
    void what_a_bean_passes_is_never_decoded_by_a_guess() throws IOException {
        for (DataOrigin origin : List.of(DataOrigin.BYTES, DataOrigin.TEXT)) {
            assertThat(stored(binding(), origin, "ORD20310", "")).isEqualTo("ORD20310");
        }
    }

    @Test
    void nothing_is_guessed_if_the_manifest_or_the_request_says_whether_to_decode() throws IOException {
        OutputBinding plain = TestManifest.of("bindings.localstorage")
                .with("rootPath", root().toString())
                .with("decodeBase64", "false")
                .create(OutputBinding.class);
        Calls.await(plain.init());

        assertThat(stored(plain, DataOrigin.BYTES, "dGVh", "")).isEqualTo("dGVh");
        assertThat(stored(plain, DataOrigin.TEXT, "\"test\"", "")).isEqualTo("test");
        assertThat(stored(plain, DataOrigin.BYTES, "dGVh\n", "true")).isEqualTo("tea");
        assertThatThrownBy(() -> stored(plain, DataOrigin.TEXT, "tea", "true")).hasMessageContaining("not base64");
        Calls.await(plain.close());
    }

    private String stored(OutputBinding binding, DataOrigin origin, String data, String decodes) throws IOException {
        Map<String, String> metadata = Map.of("fileName", "content", "decodeBase64", decodes);
        Calls.await(origin.mark(binding.invoke(new BindingRequest("create", data.getBytes(UTF_8), metadata))));
        return Files.readString(root().resolve("content"));
    }
}
