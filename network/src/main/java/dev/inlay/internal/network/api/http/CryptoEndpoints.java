package dev.inlay.internal.network.api.http;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.error.CommonError;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.crypto.RawCryptoClient;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.Endpoint;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.RequestBodies;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.internal.network.api.CryptoOptions;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * The routes for cryptography. As in Dapr, the response begins when the whole body has been processed: so every failure has a status, and a
 * client that reads only after it has sent everything cannot block the exchange.
 */
final class CryptoEndpoints implements HttpBlock {

    private static final String KEY_NAME = "dapr-key-name";
    private static final MessageHeaders BYTES = MessageHeaders.of(Responses.CONTENT_TYPE, "application/octet-stream");

    private final CryptoClient crypto;
    private final RawCryptoClient providers;

    CryptoEndpoints(ApiBackend backend) {
        this.crypto = backend.client(CryptoClient.class);
        this.providers = backend.client(RawCryptoClient.class);
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(Route.of("Encrypt", "PUT", "v1.0-alpha1/crypto/{name}/encrypt", call -> answer(call, true)));
        routes.add(Route.of("Decrypt", "PUT", "v1.0-alpha1/crypto/{name}/decrypt", call -> answer(call, false)));
        Endpoint unimplemented = call -> RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .doOnNext(RequestBodies::checkObject)
                .then(Mono.error(() -> InlayException.of(CommonError.API_UNIMPLEMENTED)));
        for (String operation : List.of("GetKey", "Encrypt", "Decrypt", "WrapKey", "UnwrapKey", "Sign", "Verify")) {
            String path = "v1.0-alpha1/subtlecrypto/{name}/" + operation.toLowerCase(Locale.ROOT);
            routes.add(Route.of("Subtle" + operation, "POST", path, unimplemented));
        }
        return routes;
    }

    private Mono<InvokeResponse> answer(ApiCall call, boolean encrypts) {
        Function<byte[], Mono<byte[]>> operation;
        try {
            String provider = call.parameter("name");
            providers.checkProvider(provider);
            operation = encrypts ? encryption(provider, call) : decryption(provider, call);
        } catch (RuntimeException e) {
            call.request().body().release();
            throw e;
        }
        return RequestBodies.bytes(call.request(), CryptoError.BODY)
                .flatMap(operation)
                .onErrorMap(InlayException.class, CryptoEndpoints::asDaprReports)
                .map(bytes -> new InvokeResponse(200, BYTES, MessageBody.of(bytes)));
    }

    private Function<byte[], Mono<byte[]>> encryption(String provider, ApiCall call) {
        EncryptOptions options = CryptoOptions.of(
                required(call, KEY_NAME),
                required(call, "dapr-key-wrap-algorithm"),
                header(call, "dapr-data-encryption-cipher"),
                header(call, "dapr-decryption-key-name"),
                ComponentMetadata.isTrue(header(call, "dapr-omit-decryption-key-name")));
        return body -> crypto.encrypt(provider, options, body);
    }

    private Function<byte[], Mono<byte[]>> decryption(String provider, ApiCall call) {
        String keyName = header(call, KEY_NAME);
        return body -> keyName.isEmpty() ? crypto.decrypt(provider, body) : crypto.decrypt(provider, keyName, body);
    }

    private static InlayException asDaprReports(InlayException error) {
        if (error.code() != CryptoError.INVALID_SEGMENT) {
            return error;
        }
        String message = error.wireMessage();
        return new InlayException(CryptoError.BODY, message.substring(message.indexOf(": ") + 2), error);
    }

    private static String required(ApiCall call, String name) {
        String value = header(call, name);
        if (value.isEmpty()) {
            throw InlayException.of(CommonError.BAD_REQUEST, "missing header '" + name + "'");
        }
        return value;
    }

    /** Netty has made a character of each byte. */
    private static String header(ApiCall call, String name) {
        String value = call.request().headers().first(name);
        return value == null ? "" : new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
