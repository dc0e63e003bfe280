package dev.inlay.error;

/** The errors of service invocation. */
public enum InvokeError implements ErrorCode {
    /**
     * The other application could not be called, or did not respond.
     *
     * <p>The text names the application, its address and the reason:
     *
     * <p>{@code no instance … found}: start the application, and compare its app id with the registered ones in the
     * text. Both applications need the same name resolution: see {@code docs/name-resolution.md}.
     *
     * <p>{@code connection error}: the application is registered but cannot be reached. Check that it runs, and that
     * its port is open from here.
     *
     * <p>{@code the call may have been executed}: the connection broke during the call. Check in the other application
     * what has happened before you retry the call: see {@code docs/invocation.md}.
     *
     * <p>Status 403: an access policy of the other application denies the call: see {@code docs/access-control.md}.
     */
    FAILED(
            "ERR_DIRECT_INVOKE",
            Category.SERVICE_INVOCATION,
            500,
            GrpcStatus.INTERNAL,
            "failed to invoke, id: %s, err: %s"),
    /**
     * The request does not name the application to call.
     *
     * <p>Name it in the path, or in the header {@code dapr-app-id}:
     *
     * <pre>{@code curl localhost:3500/v1.0/invoke/order-service/method/order}</pre>
     */
    NO_APP_ID(
            "ERR_DIRECT_INVOKE",
            Category.SERVICE_INVOCATION,
            404,
            GrpcStatus.NOT_FOUND,
            "failed getting app id either from the URL path or the header dapr-app-id"),
    /**
     * The runtime is still starting and cannot call other applications yet.
     *
     * <p>Wait until it is ready, that is until this returns 204:
     *
     * <pre>{@code curl -i localhost:3500/v1.0/healthz/outbound}</pre>
     */
    NOT_READY("ERR_DIRECT_INVOKE", Category.SERVICE_INVOCATION, 500, GrpcStatus.INTERNAL, "invoke API is not ready"),
    /**
     * The called application fails its health checks, so its runtime sends it no calls.
     *
     * <p>Look at the log of that application, and at what its health check returns ({@code /healthz}, or the path in
     * {@code --app-health-check-path}).
     */
    APP_UNHEALTHY(
            "ERR_DIRECT_INVOKE",
            Category.SERVICE_INVOCATION,
            500,
            GrpcStatus.INTERNAL,
            "app is not in a healthy state");

    private final Row row;

    InvokeError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
