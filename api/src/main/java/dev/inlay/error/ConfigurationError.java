package dev.inlay.error;

/** The errors of configuration. */
public enum ConfigurationError implements ErrorCode {
    /**
     * The application has no configuration store.
     *
     * <p>See which components are loaded:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If yours is missing, check that {@code --resources-path} (starter: {@code inlay.resources-paths}) names the
     * folder of its manifest, and that {@code scopes} in the manifest is empty or lists the app id.
     */
    STORES_NOT_CONFIGURED(
            "ERR_CONFIGURATION_STORE_NOT_CONFIGURED",
            Category.CONFIGURATION,
            500,
            GrpcStatus.FAILED_PRECONDITION,
            "configuration stores not configured"),
    /**
     * The application has configuration stores, but none of this name.
     *
     * <p>Compare the name with those of the loaded components:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If the store is missing there, look at {@code scopes} in its manifest: it must be empty or list the app id.
     */
    STORE_NOT_FOUND(
            "ERR_CONFIGURATION_STORE_NOT_FOUND",
            Category.CONFIGURATION,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "configuration store %s not found"),
    /**
     * The items could not be read.
     *
     * <p>The end of the text is the message of the store. A key that does not exist is no error.
     */
    GET(
            "ERR_CONFIGURATION_GET",
            Category.CONFIGURATION,
            500,
            GrpcStatus.INTERNAL,
            "failed to get %s from Configuration store %s: %s"),
    /**
     * The subscription could not be started.
     *
     * <p>The end of the text names the cause: the store is unavailable, PostgreSQL has no {@code notifyChannel}, or the
     * application has too many subscriptions. See {@code docs/configuration.md}.
     */
    SUBSCRIBE(
            "ERR_CONFIGURATION_SUBSCRIBE",
            Category.CONFIGURATION,
            500,
            GrpcStatus.INVALID_ARGUMENT,
            "failed to subscribe %s from Configuration store %s: %s"),
    /**
     * There is no subscription with this id.
     *
     * <p>It has ended already, or was made with the other API. Subscriptions do not outlast the runtime: after a restart
     * of the sidecar, subscribe again.
     */
    UNSUBSCRIBE(
            "ERR_CONFIGURATION_UNSUBSCRIBE",
            Category.CONFIGURATION,
            500,
            GrpcStatus.INTERNAL,
            "failed to unsubscribe to configuration request %s: %s");

    private final Row row;

    ConfigurationError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
