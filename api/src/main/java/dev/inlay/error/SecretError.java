package dev.inlay.error;

/** The errors of secrets. */
public enum SecretError implements ErrorCode {
    /**
     * The application has no secret store.
     *
     * <p>See which components are loaded:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If yours is missing, check that {@code --resources-path} (starter: {@code inlay.resources-paths}) names the
     * folder of its manifest, and that {@code scopes} in the manifest is empty or lists the app id.
     */
    STORES_NOT_CONFIGURED(
            "ERR_SECRET_STORES_NOT_CONFIGURED",
            Category.SECRET,
            500,
            GrpcStatus.FAILED_PRECONDITION,
            "secret store is not configured"),
    /**
     * The application has secret stores, but none of this name.
     *
     * <p>Compare the name with those of the loaded components:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If the store is missing there, look at {@code scopes} in its manifest: it must be empty or list the app id.
     */
    STORE_NOT_FOUND(
            "ERR_SECRET_STORE_NOT_FOUND",
            Category.SECRET,
            401,
            GrpcStatus.INVALID_ARGUMENT,
            "failed finding secret store with key %s"),
    /**
     * The secret could not be read, or does not exist.
     *
     * <p>{@code secret … not found}: compare the name with those in the store. Otherwise the end of the text is the
     * message of the store. In Kubernetes the service account of the pod must be allowed to read the secret: see {@code
     * docs/secrets.md}.
     */
    GET(
            "ERR_SECRET_GET",
            Category.SECRET,
            500,
            GrpcStatus.INTERNAL,
            "failed getting secret with key %s from secret store %s: %s"),
    /**
     * The secrets of the store could not be read.
     *
     * <p>The end of the text is the message of the store. In Kubernetes the service account of the pod must be allowed
     * to {@code list} secrets: see {@code docs/secrets.md}.
     */
    GET_ALL(
            "ERR_SECRET_GET",
            Category.SECRET,
            500,
            GrpcStatus.INTERNAL,
            "failed getting secrets from secret store %s: %s"),
    /**
     * The Configuration of the application forbids it to read this secret.
     *
     * <p>Look at {@code spec.secrets.scopes} of the Configuration. The secret must be in {@code allowedSecrets}; if
     * that list is empty, it must not be in {@code deniedSecrets}, and {@code defaultAccess} must not be {@code deny}.
     * See {@code docs/secrets.md}.
     */
    DENIED(
            "ERR_PERMISSION_DENIED",
            Category.SECRET,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "access denied by policy to get \"%s\" from \"%s\"");

    private final Row row;

    SecretError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
