package dev.inlay.error;

/** The errors of bindings. */
public enum BindingError implements ErrorCode {
    /**
     * The output binding could not be invoked.
     *
     * <p>{@code operation field is missing from request}: add {@code operation} to the body. {@code couldn't find
     * output binding}: check the name, the {@code scopes} and the {@code direction} of the component. {@code does not support
     * operation}: use one of those that the message lists. Any other text is the failure of the binding itself.
     */
    INVOKE(
            "ERR_INVOKE_OUTPUT_BINDING",
            Category.BINDING,
            500,
            GrpcStatus.INTERNAL,
            "error invoking output binding %s: %s");

    private final Row row;

    BindingError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
