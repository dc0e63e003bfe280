package dev.inlay.component.crypto.internal;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256CBC_NOPAD;
import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.crypto.KeyWrapAlgorithm.RSA_OAEP_256;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.OctetSequenceKey;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.crypto.CryptoProviderKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in {@code keys} were written by OpenSSL. Those for RSA are forms of one key. */
class FolderKeysTests extends CryptoProviderKit {

    private static final byte[] FILE_KEY = new byte[32];

    @TempDir
    Path parent;

    private Path folder() {
        return parent.resolve("keys");
    }

    @Override
    protected CryptoProvider createProvider(Map<String, Key> keys) throws IOException {
        Files.createDirectory(folder());
        for (Map.Entry<String, Key> entry : keys.entrySet()) {
            Key key = entry.getValue();
            String pem = Pem.block(key instanceof PrivateKey ? "PRIVATE KEY" : "PUBLIC KEY", key.getEncoded());
            write(entry.getKey(), key instanceof SecretKey ? key.getEncoded() : pem.getBytes(UTF_8));
        }
        return TestManifest.of("crypto.dapr.localstorage")
                .with("path", folder().toString())
                .create(CryptoProvider.class);
    }

    private String write(String name, byte[] content) throws IOException {
        Files.write(folder().resolve(name), content);
        return name;
    }

    private String write(String name, String content) throws IOException {
        return write(name, content.getBytes(UTF_8));
    }

    private static String openssl(String file) throws IOException {
        return Files.readString(Path.of("src/test/resources/keys", file)).replace("\r", "");
    }

    private static List<String> asEditorsSave(String text) {
        String line = text.strip() + "\n";
        return List.of(text.strip(), line, line + "\n", line.replace("\n", "\r\n"), "\uFEFF" + line);
    }

    private byte[] wrap(String name, KeyWrapAlgorithm algorithm) {
        return result(provider().wrapKey(name, algorithm, FILE_KEY));
    }

    private void assertUnusable(String name, KeyWrapAlgorithm algorithm, String reason) {
        assertThat(failureOf(provider().wrapKey(name, algorithm, FILE_KEY)))
                .isInstanceOf(UnusableKeyException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void privateKeysAreReadAsPeopleSaveThem() throws IOException {
        byte[] wrapped = wrap(write("public.pem", openssl("public.pem")), RSA_OAEP_256);
        String bundle = "Bag Attributes\n" + openssl("certificate.pem") + openssl("pkcs8.pem");

        for (String key : List.of(openssl("pkcs8.pem"), openssl("pkcs1.pem"), bundle)) {
            for (String text : asEditorsSave(key)) {
                assertThat(result(provider().unwrapKey(write("tls.key", text), RSA_OAEP_256, wrapped)))
                        .isEqualTo(FILE_KEY);
            }
        }
    }

    @Test
    void publicKeysAndCertificatesEncrypt() throws IOException {
        write("private.pem", openssl("pkcs8.pem"));
        for (String file : List.of("public.pem", "public-pkcs1.pem", "certificate.pem")) {
            byte[] wrapped = wrap(write(file, "\uFEFF" + openssl(file).replace("\n", "\r\n")), RSA_OAEP_256);

            assertThat(result(provider().unwrapKey("private.pem", RSA_OAEP_256, wrapped)))
                    .isEqualTo(FILE_KEY);
        }
    }

    @Test
    void aSymmetricKeyIsTheSameInEachForm() throws IOException {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) 0xfb);
        // Neither is taken for JSON or for the end of a line.
        key[0] = '{';
        key[31] = '\n';
        byte[] expected = wrap(write("raw", key), A256KW);

        for (String form : List.of(
                Base64.getEncoder().encodeToString(key),
                Base64.getUrlEncoder().withoutPadding().encodeToString(key),
                new OctetSequenceKey.Builder(key).build().toJSONString())) {
            for (String text : asEditorsSave(form)) {
                assertThat(wrap(write("key", text), A256KW)).as(text).isEqualTo(expected);
            }
        }
    }

    @Test
    void aFileThatIsNoUsableKeyIsExplained() throws IOException {
        assertUnusable(write("a.pem", openssl("encrypted-pkcs8.pem")), RSA_OAEP_256, "encrypted with a password");
        assertUnusable(write("b", openssl("encrypted-pkcs1.pem")), RSA_OAEP_256, "encrypted with a password");
        assertUnusable(write("c.pem", openssl("ec.pem")), RSA_OAEP_256, "it is a key for EC");
        assertUnusable(write("d.pem", openssl("pkcs8.pem").substring(0, 500)), RSA_OAEP_256, "incomplete");
        assertUnusable(write("e.pem", "text"), RSA_OAEP_256, "no key or certificate");
        assertUnusable(write("hex", "0123456789abcdef".repeat(4) + "\n"), A256KW, "48 bytes (expected: 32 bytes");
        assertUnusable(write("empty", "\n"), A256KW, "is empty");
        assertUnusable(write("set.json", "{\"keys\":[]}"), A256KW, "is no JSON Web Key");
        assertUnusable(write("large", new byte[LimitedFiles.MAX_SIZE + 1]), A256KW, "at most 1 MiB");
        assertUnusable("aes", A256CBC_NOPAD, "expected: A256KW or RSA-OAEP-256");
    }

    @Test
    void anErrorDoesNotQuoteTheFile() throws IOException {
        write("cut.json", "{\"kty\":\"oct\",\"k\":\"s3cret");

        assertThat(failureOf(provider().wrapKey("cut.json", A256KW, FILE_KEY)))
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void aNameMayLeadIntoASubfolderButNotOutOfTheFolder() throws IOException {
        Path outside = Files.write(parent.resolve("outside"), new byte[32]);
        Files.createDirectory(folder().resolve("2030"));

        assertThat(wrap(write("2030/key", new byte[32]), A256KW)).hasSize(40);
        assertUnusable("../outside", A256KW, "cannot contain '..'");
        assertUnusable("2030/../../outside", A256KW, "cannot contain '..'");
        assertUnusable(outside.toString(), A256KW, "is not found");
        assertUnusable("2030", A256KW, "is not found");
    }

    @Test
    void aMissingFolderStopsTheStart() {
        CryptoProvider missing = TestManifest.of("crypto.localstorage")
                .with("path", parent.resolve("nowhere").toString())
                .create(CryptoProvider.class);

        assertThat(failureOf(missing.init()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("nowhere' is not a directory");
    }
}
