package dev.inlay.error;

/** The errors of conversation. */
public enum ConversationError implements ErrorCode {
    /**
     * The application has no conversation component of this name.
     *
     * <p>Compare the name with those of the loaded components:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If the component is missing there, look at {@code scopes} in its manifest: it must be empty or list the app id.
     */
    NOT_FOUND(
            "ERR_CONVERSATION_NOT_FOUND",
            Category.CONVERSATION,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "failed finding conversation component %s"),
    /**
     * The request to a language model is not valid.
     *
     * <p>The end of the text names the fault: for example, a message without a role, or a tool choice that matches none of the tools.
     */
    INVALID_PARAMETERS(
            "ERR_CONVERSATION_INVALID_PARMS",
            Category.CONVERSATION,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "failed conversing with component %s: invalid params"),
    /**
     * The request to a language model has no message.
     *
     * <p>Send at least one. In the HTTP API, the messages are in the list {@code inputs}.
     */
    MISSING_INPUTS(
            "ERR_CONVERSATION_MISSING_INPUTS",
            Category.CONVERSATION,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "failed conversing with component %s: missing inputs in request"),
    /**
     * The language model has failed, or has refused the request.
     *
     * <p>The end of the text is the reason. After a refusal, check the key, the name of the model and the length of the prompt. After an
     * outage or a rate limit, retry later, for example with a resiliency policy.
     */
    INVOKE(
            "ERR_CONVERSATION_INVOKE",
            Category.CONVERSATION,
            500,
            GrpcStatus.INTERNAL,
            "failed conversing with component %s: %s");

    private final Row row;

    ConversationError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
