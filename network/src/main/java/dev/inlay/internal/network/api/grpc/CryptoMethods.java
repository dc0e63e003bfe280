package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.error.CommonError;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.crypto.RawCryptoClient;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.api.CryptoOptions;
import dev.inlay.protocol.internal.api.CommonProtos.StreamPayload;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.DecryptRequest;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.DecryptRequestOptions;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.DecryptResponse;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.EncryptRequest;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.EncryptRequestOptions;
import dev.inlay.protocol.internal.api.DaprCryptoProtos.EncryptResponse;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.time.TimeSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The methods for cryptography. The first message of a call has the options, and any message may have a numbered piece of the data. */
final class CryptoMethods implements GrpcBlock {

    private static final Duration FIRST_MESSAGE_TIMEOUT = Duration.ofSeconds(5);

    private final CryptoClient crypto;
    private final RawCryptoClient providers;

    /** What the requests of both methods have. */
    private record Piece<O>(@Nullable O options, @Nullable StreamPayload payload) {}

    CryptoMethods(ApiBackend backend) {
        this.crypto = backend.client(CryptoClient.class);
        this.providers = backend.client(RawCryptoClient.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        ApiGroup group = new ApiGroup("crypto", "v1.0-alpha1");
        GrpcErrors errors = handlers.errors();
        methods.add(group, DaprGrpc.getEncryptAlpha1Method(), FlowControlledCall.handler(errors, this::encrypt))
                .add(group, DaprGrpc.getDecryptAlpha1Method(), FlowControlledCall.handler(errors, this::decrypt));
        NotConfigured notConfigured = new NotConfigured(methods, handlers);
        ApiGroup subtle = new ApiGroup("subtlecrypto", "v1.0-alpha1");
        Supplier<InlayException> error = () -> InlayException.of(CommonError.API_UNIMPLEMENTED);
        notConfigured.add(subtle, DaprGrpc.getSubtleGetKeyAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleEncryptAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleDecryptAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleWrapKeyAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleUnwrapKeyAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleSignAlpha1Method(), error);
        notConfigured.add(subtle, DaprGrpc.getSubtleVerifyAlpha1Method(), error);
    }

    private Flux<EncryptResponse> encrypt(Flux<EncryptRequest> requests) {
        Flux<Piece<EncryptRequestOptions>> pieces = requests.map(request -> new Piece<>(
                request.hasOptions() ? request.getOptions() : null,
                request.hasPayload() ? request.getPayload() : null));
        return process(
                pieces,
                this::encryption,
                payload -> EncryptResponse.newBuilder().setPayload(payload).build());
    }

    private Flux<DecryptResponse> decrypt(Flux<DecryptRequest> requests) {
        Flux<Piece<DecryptRequestOptions>> pieces = requests.map(request -> new Piece<>(
                request.hasOptions() ? request.getOptions() : null,
                request.hasPayload() ? request.getPayload() : null));
        return process(
                pieces,
                this::decryption,
                payload -> DecryptResponse.newBuilder().setPayload(payload).build());
    }

    private Flux<ByteBuffer> encryption(EncryptRequestOptions given, Flux<ByteBuffer> data) {
        if (given.getKeyName().isEmpty()) {
            throw missingOption("keyName");
        } else if (given.getKeyWrapAlgorithm().isEmpty()) {
            throw missingOption("keyWrapAlgorithm");
        }
        providers.checkProvider(given.getComponentName());
        EncryptOptions options = CryptoOptions.of(
                given.getKeyName(),
                given.getKeyWrapAlgorithm(),
                given.getDataEncryptionCipher(),
                given.getDecryptionKeyName(),
                given.getOmitDecryptionKeyName());
        return crypto.encrypt(given.getComponentName(), options, data);
    }

    private Flux<ByteBuffer> decryption(DecryptRequestOptions given, Flux<ByteBuffer> data) {
        return given.getKeyName().isEmpty()
                ? crypto.decrypt(given.getComponentName(), data)
                : crypto.decrypt(given.getComponentName(), given.getKeyName(), data);
    }

    private static <O, A> Flux<A> process(
            Flux<Piece<O>> pieces,
            BiFunction<O, Flux<ByteBuffer>, Flux<ByteBuffer>> operation,
            Function<StreamPayload, A> response) {
        return pieces.timeout(
                        Mono.delay(FIRST_MESSAGE_TIMEOUT, TimeSource.system().scheduler()),
                        piece -> Mono.never(),
                        Mono.error(() -> badRequest("error waiting for first message: context deadline exceeded")))
                .switchIfEmpty(Mono.error(() -> invalid("error receiving the first message: EOF")))
                .switchOnFirst((signal, all) -> {
                    Piece<O> first = signal.get();
                    if (first == null) {
                        return data(all);
                    }
                    O options = first.options();
                    return options == null
                            ? Flux.<ByteBuffer>error(badRequest("first message does not contain the required options"))
                            : Flux.defer(() -> operation.apply(options, data(all)));
                })
                .index((number, bytes) -> response.apply(StreamPayload.newBuilder()
                        .setSeq(number)
                        .setData(UnsafeByteOperations.unsafeWrap(bytes))
                        .build()));
    }

    private static <O> Flux<ByteBuffer> data(Flux<Piece<O>> pieces) {
        return pieces.index((number, piece) -> {
                    if (number > 0 && piece.options() != null) {
                        throw invalid("options found in non-leading message");
                    }
                    return piece;
                })
                .<StreamPayload>mapNotNull(Piece::payload)
                .index((expected, payload) -> {
                    if (payload.getSeq() != expected) {
                        throw invalid("invalid sequence number received: " + Long.toUnsignedString(payload.getSeq())
                                + " (expected: " + expected + ")");
                    }
                    return payload.getData().asReadOnlyByteBuffer();
                });
    }

    private static InlayException missingOption(String name) {
        return badRequest("missing property '" + name + "' in the options message");
    }

    private static InlayException badRequest(String problem) {
        return InlayException.of(CommonError.BAD_REQUEST, problem);
    }

    private static InlayException invalid(String problem) {
        return InlayException.of(CryptoError.INVALID_REQUEST, problem);
    }
}
