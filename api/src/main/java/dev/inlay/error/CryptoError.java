package dev.inlay.error;

/** The errors of cryptography. */
public enum CryptoError implements ErrorCode {
    /**
     * The application has no cryptography component.
     *
     * <p>Add a component of type {@code crypto.dapr.localstorage}, {@code crypto.dapr.jwks} or {@code crypto.dapr.kubernetes.secrets}: see
     * {@code docs/cryptography.md}.
     */
    PROVIDERS_NOT_CONFIGURED(
            "ERR_CRYPTO_PROVIDERS_NOT_CONFIGURED",
            Category.CRYPTO,
            500,
            GrpcStatus.INTERNAL,
            "crypto providers not configured"),
    /**
     * The application has cryptography components, but none of this name.
     *
     * <p>Compare the name with those of the loaded components.
     */
    PROVIDER_NOT_FOUND(
            "ERR_CRYPTO_PROVIDER_NOT_FOUND",
            Category.CRYPTO,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "crypto provider %s not found"),
    /**
     * The provider does not have the key, the key does not suit the operation, or the provider failed.
     *
     * <p>The end of the text is the cause. A message to decrypt may well be intact: it needs the key that encrypted it.
     */
    KEY("ERR_CRYPTO", Category.CRYPTO, 500, GrpcStatus.INTERNAL, "failed to perform operation: %s"),
    /**
     * The request has an unknown algorithm, or the messages of its stream are out of order.
     *
     * <p>The text names what is wrong. Send the options in the first message only, and number the payloads from 0.
     */
    INVALID_REQUEST("ERR_CRYPTO", Category.CRYPTO, 500, GrpcStatus.INTERNAL, "failed to perform operation: %s"),
    /**
     * The data is not an encrypted message, its header was changed, or it was encrypted with another key.
     *
     * <p>Check that the data was stored and sent as bytes, not as text, and that the key with this name has not been replaced.
     */
    INVALID_HEADER("ERR_CRYPTO", Category.CRYPTO, 500, GrpcStatus.INTERNAL, "failed to perform operation: %s"),
    /**
     * An encrypted message was changed, cut or extended after its header.
     *
     * <p>Discard what was decrypted before the error, and get an intact copy of the message.
     */
    INVALID_SEGMENT(
            "ERR_CRYPTO",
            Category.CRYPTO,
            500,
            GrpcStatus.INTERNAL,
            "failed to perform operation: error processing segment %s: failed to decrypt segment"),
    /**
     * The body of an HTTP request to encrypt or decrypt is too large, or is a damaged message.
     *
     * <p>{@code stream too large}: use the gRPC API, which streams, or raise the limit with {@code --max-body-size} (starter: {@code
     * inlay.max-body-size}). Otherwise get an intact copy of the message.
     */
    BODY("ERROR", Category.CRYPTO, 500, GrpcStatus.INTERNAL, "%s");

    private final Row row;

    CryptoError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
