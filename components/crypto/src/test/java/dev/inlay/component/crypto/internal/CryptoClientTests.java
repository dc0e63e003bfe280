package dev.inlay.component.crypto.internal;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.crypto.KeyWrapAlgorithm.RSA_OAEP_256;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.DataCipher;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.MessageBody;
import dev.inlay.testkit.internal.component.Calls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

class CryptoClientTests {

    private static final String VAULT = "vault";
    private static final EncryptOptions AES = EncryptOptions.of("aes", A256KW);
    private static final int SEGMENT = 65_536;
    private static final int SEALED = SEGMENT + 16;
    private static final String NOT_AUTHENTIC =
            "failed to perform operation: failed to validate the document's signature";

    private static InlayRuntime runtime;
    private static CryptoClient crypto;

    private static InlayRuntime startRuntime() {
        InlayRuntime started = new RuntimeBuilder(RuntimeOptions.of("shop"))
                .component(ComponentManifest.of(
                        VAULT,
                        "crypto.dapr.localstorage",
                        "v1",
                        Map.of("path", "src/test/resources/keys"),
                        ResourceSource.of("the test")))
                .build();
        started.start().block(Calls.TIMEOUT);
        return started;
    }

    @BeforeAll
    static void start() {
        runtime = startRuntime();
        crypto = runtime.client(CryptoClient.class);
    }

    @AfterAll
    static void stop() {
        await(runtime.stop());
    }

    private static byte[] data(int size) {
        byte[] data = new byte[size];
        for (int i = 0; i < size; i++) {
            data[i] = (byte) (i % 251);
        }
        return data;
    }

    /** Emits one buffer again and again, with new content. */
    private static Flux<ByteBuffer> pieces(byte[] data, int size) {
        ByteBuffer reused = ByteBuffer.allocateDirect(size);
        return Flux.range(0, (data.length + size - 1) / size)
                .map(number -> reused.clear()
                        .put(data, number * size, Math.min(size, data.length - number * size))
                        .flip());
    }

    private static Mono<byte[]> joined(Flux<ByteBuffer> stream) {
        return MessageBody.stream(stream).toBytes(Integer.MAX_VALUE);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static String header(EncryptOptions options) {
        return new String(result(crypto.encrypt(VAULT, options, new byte[0])), ISO_8859_1);
    }

    /** Decrypts in all three ways; what streams emit before they fail must be the start of the plaintext. */
    private static void assertRejected(byte[] message, CryptoError code, String text) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        assertThatThrownBy(() -> crypto.blocking().decrypt(VAULT, new ByteArrayInputStream(message), written))
                .isInstanceOfSatisfying(
                        InlayException.class,
                        error -> assertThat(error.wireMessage()).endsWith(text));
        assertThat(written.toByteArray()).isEqualTo(data(written.size() / SEGMENT * SEGMENT));
        for (Mono<?> call :
                List.of(crypto.decrypt(VAULT, message), joined(crypto.decrypt(VAULT, pieces(message, 999))))) {
            assertThat(failureOf(call))
                    .hasMessageStartingWith("could not decrypt with a key of ")
                    .isInstanceOfSatisfying(InlayException.class, error -> {
                        assertThat(error.wireMessage()).endsWith(text);
                        assertThat(error.code()).isEqualTo(code);
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, SEGMENT - 1, SEGMENT, SEGMENT + 1, 2 * SEGMENT, 3 * SEGMENT + 7})
    void arraysPublishersAndStreamsReadWhatTheOthersWrite(int size) throws IOException {
        byte[] data = data(size);
        for (EncryptOptions options :
                List.of(AES, EncryptOptions.of("pkcs8.pem", RSA_OAEP_256).withCipher(DataCipher.CHACHA20_POLY1305))) {
            byte[] fromArray = result(crypto.encrypt(VAULT, options, data));
            byte[] fromPublisher = result(joined(crypto.encrypt(VAULT, options, pieces(data, SEGMENT))));
            ByteArrayOutputStream fromStream = new ByteArrayOutputStream();
            crypto.blocking().encrypt(VAULT, options, new ByteArrayInputStream(data), fromStream);

            assertThat(fromArray).hasSameSizeAs(fromPublisher).isNotEqualTo(fromPublisher);
            assertThat(result(joined(crypto.decrypt(VAULT, pieces(fromArray, 61)))))
                    .isEqualTo(data);
            assertThat(crypto.blocking().decrypt(VAULT, fromStream.toByteArray()))
                    .isEqualTo(data);
            ByteArrayOutputStream decrypted = new ByteArrayOutputStream();
            crypto.blocking().decrypt(VAULT, new ByteArrayInputStream(fromPublisher), decrypted);
            assertThat(decrypted.toByteArray()).isEqualTo(data);
        }
    }

    /** daprd 1.18.1 wrote them through its HTTP API. Their names have the algorithm, the cipher and the size. */
    @Test
    void messagesOfDaprdAreRead() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/daprd"))) {
            assertThat(files).hasSize(10).allSatisfy(file -> {
                int size = Integer.parseInt(file.getFileName().toString().replaceAll(".*-|\\.bin", ""));
                assertThat(result(crypto.decrypt(VAULT, Files.readAllBytes(file))))
                        .isEqualTo(data(size));
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatIsChangedCutReorderedOrExtendedFails(DataCipher cipher) {
        byte[] whole = result(crypto.encrypt(VAULT, AES.withCipher(cipher), data(3 * SEGMENT)));
        int start = whole.length - 3 * SEALED;
        byte[] header = Arrays.copyOf(whole, start);
        byte[] first = Arrays.copyOfRange(whole, start, start + SEALED);
        byte[] second = Arrays.copyOfRange(whole, start + SEALED, start + 2 * SEALED);
        byte[] third = Arrays.copyOfRange(whole, start + 2 * SEALED, whole.length);
        byte[] changed = second.clone();
        changed[100] ^= 1;

        assertSegmentRejected(1, header, first, changed, third);
        assertSegmentRejected(0, header, second, first, third);
        assertSegmentRejected(1, header, first, third);
        assertSegmentRejected(1, header, first, second);
        assertSegmentRejected(0, header, Arrays.copyOf(first, 1));
        assertSegmentRejected(0, header, Arrays.copyOf(first, 16));
        assertSegmentRejected(1, header, first, Arrays.copyOf(second, 3));
        assertSegmentRejected(2, Arrays.copyOf(whole, whole.length - 1));
        assertSegmentRejected(2, whole, new byte[1]);
        assertSegmentRejected(0, bytes(header(AES.withCipher(cipher))), first, second, third);
    }

    private static void assertSegmentRejected(int number, byte[]... parts) {
        assertRejected(join(parts), CryptoError.INVALID_SEGMENT, "segment " + number + ": failed to decrypt segment");
    }

    @Test
    void aMessageThatIsCutExactlyAfterItsHeaderIsEmptyAndOneCutBeforeFails() {
        byte[] whole = result(crypto.encrypt(VAULT, AES, data(1)));
        int header = whole.length - 17;

        assertThat(result(crypto.decrypt(VAULT, Arrays.copyOf(whole, header)))).isEmpty();
        for (int size = 0; size < header; size++) {
            assertRejected(Arrays.copyOf(whole, size), CryptoError.INVALID_HEADER, " not found");
        }
    }

    @Test
    void aFailedEncryptionNeverLeavesAHeaderAlone() {
        Flux<ByteBuffer> failing = pieces(data(100), 10).concatWith(Mono.error(new IOException("disk")));

        StepVerifier.create(crypto.encrypt(VAULT, AES, failing)).verifyErrorMessage("disk");
    }

    @Test
    void whatIsNoHeaderIsNamed() {
        String header = header(AES);
        Map.of(
                        "hello\n",
                        "unsupported scheme",
                        "dapr.io/enc/v1\n\n",
                        "invalid format",
                        "dapr.io/enc/v1\n" + "x".repeat(SEGMENT) + "\nx\n",
                        "manifest not found",
                        "dapr.io/enc/v1\n" + "[".repeat(5_000) + "\nx\n",
                        "invalid manifest",
                        header.replace("\"kw\":1", "\"kw\":9"),
                        "invalid manifest",
                        header.replace("\"cph\":1", "\"cph\":{}"),
                        "invalid manifest",
                        header.replace("\"np\":\"", "\"np\":\"AAAA"),
                        "invalid manifest",
                        header.replace("\"wfk\":\"", "\"wfk\":\"?"),
                        "invalid manifest")
                .forEach((message, text) -> assertRejected(bytes(message), CryptoError.INVALID_HEADER, text));
    }

    @Test
    void aWrongWrappedKeyFailsExactlyAsAWrongSignature() {
        for (String header : List.of(header(AES), header(EncryptOptions.of("pkcs8.pem", RSA_OAEP_256)))) {
            for (String changed : List.of(
                    header.replace("\"cph\":1", "\"cph\":2"),
                    header.replaceFirst("wfk\":\".{8}", "wfk\":\"AAAAAAAA"),
                    header.replaceFirst("wfk\":\".{8}", "wfk\":\"////////"),
                    header.replaceFirst("wfk\":\".{8}", "wfk\":\""))) {
                assertRejected(bytes(changed), CryptoError.INVALID_HEADER, NOT_AUTHENTIC);
                assertThat(failureOf(crypto.decrypt(VAULT, bytes(changed)))).hasNoCause();
            }
        }
    }

    @Test
    void aKeyThatCannotBeUnwrappedIsNotTakenForZeros() throws Exception {
        String lines = "dapr.io/enc/v1\n{\"k\":\"aes\",\"kw\":1,\"wfk\":\"AAAA\",\"cph\":1,\"np\":\"AAAAAAAAAA==\"}\n";
        byte[] headerKey = hmac(hmac(new byte[32], new byte[32]), bytes("header\1"));
        String signature = Base64.getEncoder().encodeToString(hmac(headerKey, bytes(lines)));

        assertRejected(bytes(lines + signature + "\n"), CryptoError.INVALID_HEADER, NOT_AUTHENTIC);
    }

    private static byte[] hmac(byte[] key, byte[] message) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(message);
    }

    @Test
    void aMessageNamesItsKeyAnotherOneOrNoneAndTheCallerHasTheLastWord() {
        EncryptOptions publicKey = EncryptOptions.of("public.pem", RSA_OAEP_256);
        byte[] named = result(crypto.encrypt(VAULT, publicKey, data(5)));
        byte[] renamed = result(crypto.encrypt(VAULT, publicKey.withDecryptionKeyName("pkcs1.pem"), data(5)));
        byte[] nameless = result(crypto.encrypt(VAULT, publicKey.withoutDecryptionKeyName(), data(5)));

        assertThat(result(crypto.decrypt(VAULT, renamed))).isEqualTo(data(5));
        assertThat(result(crypto.decrypt(VAULT, "pkcs8.pem", named))).isEqualTo(data(5));
        assertThat(result(joined(crypto.decrypt(VAULT, "pkcs8.pem", pieces(nameless, 1)))))
                .isEqualTo(data(5));
        assertRejected(named, CryptoError.KEY, "is a public key (expected: the private key, to decrypt)");
        assertRejected(nameless, CryptoError.INVALID_HEADER, "no key name was provided");
        assertThat(failureOf(crypto.encrypt(VAULT, AES.withDecryptionKeyName("k".repeat(SEGMENT)), data(5))))
                .hasMessageEndingWith("header is too long");
    }

    @Test
    void inputIsReadOnlyAsOutputIsDemandedAndCancelledWithIt() {
        AtomicInteger read = new AtomicInteger();
        AtomicBoolean isCancelled = new AtomicBoolean();
        Flux<ByteBuffer> endless = Flux.<ByteBuffer>generate(sink -> sink.next(ByteBuffer.allocate(SEGMENT)))
                .doOnNext(buffer -> read.incrementAndGet())
                .doOnCancel(() -> isCancelled.set(true));

        result(crypto.decrypt(VAULT, crypto.encrypt(VAULT, AES, endless))
                .take(3)
                .count());

        assertThat(read).hasValueLessThan(10);
        assertThat(isCancelled).isTrue();
    }

    @Test
    void theBlockingClientRefusesAnEventLoopBeforeItReads() {
        Mono<Integer> call = Mono.fromCallable(() -> {
            crypto.blocking().decrypt(VAULT, InputStream.nullInputStream(), OutputStream.nullOutputStream());
            return 0;
        });

        assertThat(failureOf(call.subscribeOn(Schedulers.parallel()))).hasMessageContaining("use CryptoClient itself");
    }

    @Test
    void anUnknownProviderIsNamed() {
        assertThat(failureOf(crypto.encrypt("other", AES, data(1))))
                .hasMessage(
                        "could not encrypt with the key 'aes' of 'other': there is no such component as 'other' (there are: vault)");
        assertThat(failureOf(crypto.decrypt("other", data(1))))
                .hasMessage(
                        "could not decrypt with a key of 'other': there is no such component as 'other' (there are: vault)");
    }
}
