package dev.inlay.error;

/** The errors that belong to no building block. */
public enum CommonError implements ErrorCode {
    /**
     * The runtime is still starting, or its application does not respond. The text lists the parts that are not ready.
     *
     * <p>Look at the log of the runtime: it says every few seconds what it is waiting for.
     */
    HEALTH_NOT_READY("ERR_HEALTH_NOT_READY", Category.HEALTH, 500, GrpcStatus.INTERNAL, "dapr is not ready: %s"),
    /**
     * The runtime is still starting, and does not serve its application yet.
     *
     * <p>Look at the log of the runtime: it names the components that are not ready.
     */
    OUTBOUND_HEALTH_NOT_READY(
            "ERR_OUTBOUND_HEALTH_NOT_READY", Category.HEALTH, 500, GrpcStatus.INTERNAL, "dapr outbound is not ready"),
    /**
     * The health check was sent to the runtime of another application than the one in {@code appid}.
     *
     * <p>Send it to the HTTP port of the application you mean. The app id behind a port is shown by
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     */
    HEALTH_APP_ID_NOT_MATCH(
            "ERR_HEALTH_APPID_NOT_MATCH", Category.HEALTH, 500, GrpcStatus.INTERNAL, "dapr app-id does not match"),
    /**
     * The body of the request is not the JSON that this path expects.
     *
     * <p>Correct the body at the position that the text names.
     */
    MALFORMED_REQUEST(
            "ERR_MALFORMED_REQUEST",
            Category.COMMON,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "failed deserializing HTTP body: %s"),
    /**
     * The body of the request could not be read.
     *
     * <p>{@code stream too large}: send less, or raise the limit with {@code --max-body-size} (starter: {@code
     * inlay.max-body-size}). Otherwise the text names what is wrong in the body.
     */
    BODY_READ("ERR_BODY_READ", Category.COMMON, 400, GrpcStatus.INVALID_ARGUMENT, "failed to read request body: %s"),
    /**
     * The call belongs to Dapr's API, but Inlay does not have it.
     *
     * <p>Run an application that needs the call beside {@code daprd}. The {@code subtlecrypto} operations are missing there, too: use
     * {@code encrypt} and {@code decrypt}.
     */
    API_UNIMPLEMENTED(
            "ERR_API_UNIMPLEMENTED",
            Category.COMMON,
            501,
            GrpcStatus.UNIMPLEMENTED,
            "this API is currently not implemented"),
    /**
     * The runtime received a call for its application, but the application accepts none.
     *
     * <p>Start the sidecar with {@code --app-port}. With the starter, add {@code spring-boot-starter-webmvc} or {@code
     * -webflux} to the application.
     */
    APP_CHANNEL_NIL("ERR_APP_CHANNEL_NIL", Category.COMMON, 500, GrpcStatus.INTERNAL, "app channel is not initialized"),
    /**
     * A part of the request, or of the configuration behind it, has a value that is not allowed.
     *
     * <p>The text names the part, its value and what was expected.
     */
    BAD_REQUEST("ERR_BAD_REQUEST", Category.COMMON, 400, GrpcStatus.INVALID_ARGUMENT, "invalid request: %s"),
    /**
     * The requests in progress hold all the memory that the runtime has for them, so this one was refused.
     *
     * <p>Retry with a backoff, or send fewer or smaller requests at a time. Requests pile up when an application or a
     * component is slow. The limit is a quarter of the heap: raise it with {@code -Xmx} (sidecar: in {@code
     * DAPRD_JAVA_OPTIONS}).
     */
    OVERLOADED(
            "ERR_OVERLOADED",
            Category.COMMON,
            429,
            GrpcStatus.RESOURCE_EXHAUSTED,
            "overloaded: the requests in progress hold %s bytes of memory (limit: %s); retry later, send fewer or"
                    + " smaller requests at a time, or raise the heap with -Xmx"),

    /**
     * The items of a bulk request, or a response that has to be buffered, need more than a sixth of the heap.
     *
     * <p>Send or ask for fewer items at a time, or raise the heap with {@code -Xmx} (sidecar: in {@code
     * DAPRD_JAVA_OPTIONS}).
     */
    TOO_LARGE(
            "ERR_TOO_LARGE",
            Category.COMMON,
            400,
            GrpcStatus.RESOURCE_EXHAUSTED,
            "%s would take more than %s bytes of memory; send or ask for less at a time, or raise the heap with -Xmx"),

    /**
     * An error without a code of its own, often of a backing service or of a resiliency policy.
     *
     * <p>{@code circuit breaker is open}: the target has failed repeatedly; calls are rejected until the timeout of the
     * policy is over. {@code did not finish within its timeout}: the target is slow, or the timeout of the policy is
     * too short. For anything else look at the log around the time of the request.
     */
    INTERNAL("ERR_INTERNAL", Category.COMMON, 500, GrpcStatus.INTERNAL, "%s");

    private final Row row;

    CommonError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
