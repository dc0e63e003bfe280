package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.inlay.crypto.BlockingCryptoClient;
import dev.inlay.crypto.DataCipher;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.testkit.internal.component.Calls;
import io.dapr.v1.CommonProtos.StreamPayload;
import io.dapr.v1.DaprCryptoProtos.DecryptRequest;
import io.dapr.v1.DaprCryptoProtos.DecryptRequestOptions;
import io.dapr.v1.DaprCryptoProtos.DecryptResponse;
import io.dapr.v1.DaprCryptoProtos.EncryptRequest;
import io.dapr.v1.DaprCryptoProtos.EncryptRequestOptions;
import io.dapr.v1.DaprCryptoProtos.EncryptResponse;
import io.dapr.v1.DaprGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** The gRPC methods for cryptography. What they encrypt is read by Inlay's client, and the other way round. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CryptoApiContract {

    static final EncryptRequestOptions AES = options("aes", "AES").build();

    private static final DecryptRequestOptions NAMED_KEY =
            DecryptRequestOptions.newBuilder().setComponentName("vault").build();
    private static final String FAILED = "INTERNAL: failed to perform operation: ";

    ManagedChannel channel;

    private CryptoTarget inlay;
    private BlockingCryptoClient client;

    /** The gRPC port of a runtime with the provider of {@link CryptoTarget}. */
    abstract int start(CryptoTarget inlay, Path folder) throws IOException;

    @BeforeAll
    void open(@TempDir Path folder) throws IOException {
        inlay = new CryptoTarget(CryptoTarget.KEYS);
        client = inlay.client().blocking();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", start(inlay, folder))
                .usePlaintext()
                .build();
    }

    @AfterAll
    void close() {
        if (channel != null) {
            channel.shutdownNow();
        }
        inlay.close();
    }

    private static EncryptRequestOptions.Builder options(String key, String algorithm) {
        return EncryptRequestOptions.newBuilder()
                .setComponentName("vault")
                .setKeyName(key)
                .setKeyWrapAlgorithm(algorithm);
    }

    static EncryptRequest piece(long number, byte[] data) {
        return EncryptRequest.newBuilder()
                .setPayload(StreamPayload.newBuilder().setSeq(number).setData(ByteString.copyFrom(data)))
                .build();
    }

    static EncryptRequest first(EncryptRequestOptions options) {
        return EncryptRequest.newBuilder().setOptions(options).build();
    }

    private static List<EncryptRequest> pieces(byte[] data) {
        List<EncryptRequest> pieces = new ArrayList<>();
        for (int start = 0; start < data.length; start += 50_000) {
            pieces.add(piece(pieces.size(), Arrays.copyOfRange(data, start, Math.min(data.length, start + 50_000))));
        }
        return pieces;
    }

    private byte[] encrypt(EncryptRequestOptions options, byte[] data) {
        return encrypt(Flux.just(first(options)).concatWith(Flux.fromIterable(pieces(data))));
    }

    private byte[] encrypt(Flux<EncryptRequest> requests) {
        return join(ReactiveCalls.bidirectional(channel, DaprGrpc.getEncryptAlpha1Method(), requests)
                .map(EncryptResponse::getPayload));
    }

    /** The first message has both options and data. */
    private byte[] decrypt(DecryptRequestOptions options, byte[] message) {
        Flux<DecryptRequest> requests = Flux.fromIterable(pieces(message)).map(piece -> {
            DecryptRequest.Builder request = DecryptRequest.newBuilder().setPayload(piece.getPayload());
            return (piece.getPayload().getSeq() == 0 ? request.setOptions(options) : request).build();
        });
        return join(ReactiveCalls.bidirectional(channel, DaprGrpc.getDecryptAlpha1Method(), requests)
                .map(DecryptResponse::getPayload));
    }

    private static byte[] join(Flux<StreamPayload> responses) {
        List<StreamPayload> all = Objects.requireNonNull(responses.collectList().block(Calls.TIMEOUT));
        ByteString data = ByteString.EMPTY;
        for (int number = 0; number < all.size(); number++) {
            assertThat(all.get(number).getSeq()).isEqualTo(number);
            data = data.concat(all.get(number).getData());
        }
        return data.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072, 200_000})
    void eachReadsWhatTheOtherEncrypts(int size) {
        byte[] data = new byte[size];
        new Random(size).nextBytes(data);
        Map.of("aes", KeyWrapAlgorithm.A256KW, "pkcs8.pem", KeyWrapAlgorithm.RSA_OAEP_256)
                .forEach((key, algorithm) -> {
                    for (DataCipher cipher : DataCipher.values()) {
                        EncryptRequestOptions options = options(key, algorithm.standardName())
                                .setDataEncryptionCipher(cipher.standardName())
                                .build();
                        byte[] ofApi = encrypt(options, data);
                        byte[] ofClient = client.encrypt(
                                "vault", EncryptOptions.of(key, algorithm).withCipher(cipher), data);

                        assertThat(ofApi).hasSameSizeAs(ofClient);
                        assertThat(client.decrypt("vault", ofApi)).isEqualTo(data);
                        assertThat(decrypt(NAMED_KEY, ofClient)).isEqualTo(data);
                    }
                });
    }

    @Test
    void theNameOfTheKeyCanBeReplacedOrLeftOut() {
        byte[] data = {1};
        EncryptRequestOptions.Builder options = options("public.pem", "rsa").setDecryptionKeyName("pkcs1.pem");
        byte[] renamed = encrypt(options.build(), data);
        byte[] nameless = encrypt(options.setOmitDecryptionKeyName(true).build(), data);

        assertThat(decrypt(NAMED_KEY, renamed)).isEqualTo(data);
        assertThat(decrypt(NAMED_KEY.toBuilder().setKeyName("pkcs8.pem").build(), nameless))
                .isEqualTo(data);
        assertThatThrownBy(() -> decrypt(NAMED_KEY, nameless))
                .hasMessage(FAILED + "document's manifest does not contain a key name, and no key name was provided");
    }

    @Test
    void aStreamThatFailsInItsMiddleEndsWithAnError() {
        byte[] message = encrypt(AES, new byte[200_000]);
        message[150_000] ^= 1;

        assertThatThrownBy(() -> decrypt(NAMED_KEY, message))
                .hasMessage(FAILED + "error processing segment 2: failed to decrypt segment");
    }

    @Test
    void messagesOutOfOrderAreRefused() {
        byte[] data = {1};

        assertThatThrownBy(() -> encrypt(Flux.just(first(AES), piece(0, data), piece(2, data))))
                .hasMessage(FAILED + "invalid sequence number received: 2 (expected: 1)");
        assertThatThrownBy(() -> encrypt(Flux.just(first(AES), first(AES))))
                .hasMessage(FAILED + "options found in non-leading message");
        assertThatThrownBy(() -> encrypt(Flux.empty())).hasMessage(FAILED + "error receiving the first message: EOF");
    }

    @Test
    void wrongOptionsAreRefusedBeforeAnyData() {
        Map.of(
                        options("aes", "AES").setComponentName("other"),
                        "INVALID_ARGUMENT: crypto provider other not found",
                        options("aes", "des"),
                        FAILED + "option Algorithm is not valid: algorithm DES is not supported",
                        options("aes", "AES").setDataEncryptionCipher("rc4"),
                        FAILED + "option Cipher is not valid: cipher RC4 is not supported",
                        options("aes", "A256CBC-NOPAD"),
                        FAILED + "failed to wrap the file key: ",
                        options("missing", "AES"),
                        FAILED + "failed to wrap the file key: ")
                .forEach((options, error) -> assertThatThrownBy(
                                () -> encrypt(Flux.just(first(options.build())).concatWith(Flux.never())))
                        .hasMessageStartingWith(error));
    }
}
