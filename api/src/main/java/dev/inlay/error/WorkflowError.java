package dev.inlay.error;

/** The errors of workflows in the HTTP API and the gRPC service {@code Dapr}. The service for workflow SDKs has only statuses. */
public enum WorkflowError implements ErrorCode {
    /**
     * The request does not say which workflow to start.
     *
     * <p>Set the name under which a worker has registered the workflow.
     */
    NAME_MISSING(
            "ERR_WORKFLOW_NAME_MISSING",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "workflow name is not configured"),
    /**
     * The request does not name the event.
     *
     * <p>Set the name that the workflow waits for.
     */
    EVENT_NAME_MISSING(
            "ERR_WORKFLOW_EVENT_NAME_MISSING",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "missing workflow event name"),
    /**
     * The request does not say which workflow instance it is for.
     *
     * <p>Set the instance id that the start has returned.
     */
    INSTANCE_ID_MISSING(
            "ERR_INSTANCE_ID_PROVIDED_MISSING",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "no instance ID was provided"),
    /**
     * The id of a new workflow instance has more than 64 bytes in UTF-8.
     *
     * <p>Use a shorter id or a hash of it. Without an id, the instance gets a random one.
     */
    INSTANCE_ID_TOO_LONG(
            "ERR_INSTANCE_ID_TOO_LONG",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "workflow instance ID exceeds the max length of %d characters"),
    /**
     * The id of a new workflow instance has a character that is not allowed.
     *
     * <p>Use only letters, digits, {@code -} and {@code _}.
     */
    INSTANCE_ID_INVALID(
            "ERR_INSTANCE_ID_INVALID",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "workflow instance ID '%s' is invalid: only alphanumeric and underscore characters are allowed"),
    /**
     * The application has no workflow instance with this id.
     *
     * <p>Check the id, and call the application that runs the workflow. An instance that was purged, by a call or by a retention
     * policy, is gone.
     */
    INSTANCE_NOT_FOUND(
            "ERR_INSTANCE_ID_NOT_FOUND",
            Category.WORKFLOW,
            404,
            GrpcStatus.NOT_FOUND,
            "unable to find workflow with the provided instance ID: %s"),
    /**
     * The workflow was not started, or its start was not confirmed.
     *
     * <p>The end of the text is the cause. An id can be used again only after its workflow has ended, and one instance of the
     * application must have a worker. A retry with the same id does not start a second workflow while the first one runs.
     */
    START("ERR_START_WORKFLOW", Category.WORKFLOW, 500, GrpcStatus.INTERNAL, "error starting workflow '%s': %s"),
    /**
     * The status of the workflow could not be read.
     *
     * <p>The end of the text is the cause. Check the state store for actors, and retry.
     */
    GET(
            "ERR_GET_WORKFLOW",
            Category.WORKFLOW,
            500,
            GrpcStatus.INTERNAL,
            "error while getting workflow info on instance '%s': %s"),
    /**
     * The event was not stored, or that was not confirmed.
     *
     * <p>The end of the text is the cause. The instance must exist, and one instance of the application must have a worker. After a
     * failure of the store, a retry may raise the event twice.
     */
    RAISE_EVENT(
            "ERR_RAISE_EVENT_WORKFLOW",
            Category.WORKFLOW,
            500,
            GrpcStatus.INTERNAL,
            "error raising event on workflow '%s': %s"),
    /**
     * The workflow could not be suspended.
     *
     * <p>The end of the text is the cause. The instance must exist, and one instance of the application must have a worker.
     */
    PAUSE("ERR_PAUSE_WORKFLOW", Category.WORKFLOW, 500, GrpcStatus.INTERNAL, "error pausing workflow %s: %s"),
    /**
     * The workflow could not be resumed.
     *
     * <p>The end of the text is the cause. The instance must exist, and one instance of the application must have a worker.
     */
    RESUME("ERR_RESUME_WORKFLOW", Category.WORKFLOW, 500, GrpcStatus.INTERNAL, "error resuming workflow %s: %s"),
    /**
     * The workflow could not be terminated.
     *
     * <p>The end of the text is the cause. Check the state store for actors, and retry.
     */
    TERMINATE(
            "ERR_TERMINATE_WORKFLOW",
            Category.WORKFLOW,
            500,
            GrpcStatus.INTERNAL,
            "error terminating workflow '%s': %s"),
    /**
     * The workflow, or one of its children, was not deleted.
     *
     * <p>The end of the text is the cause. Only a workflow that has ended can be purged: wait for its end, or terminate it.
     */
    PURGE("ERR_PURGE_WORKFLOW", Category.WORKFLOW, 500, GrpcStatus.INTERNAL, "error purging workflow %s: %s"),
    /**
     * The call names an application or a namespace that it cannot reach, and has had no effect.
     *
     * <p>An app id has only letters, digits, {@code -} and {@code _}, and its application must be in the caller's namespace. Searches and
     * the routes below {@code v1.0-alpha1/workflows} that only Inlay has are for the own application: send such a call to the API of the
     * application that runs the workflow.
     */
    APP_ID_INVALID(
            "ERR_WORKFLOW_APP_ID_INVALID",
            Category.WORKFLOW,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "the call is for the %s '%s', but this API manages only workflows of '%s'"
                    + " (cure: make the call in the application that runs the workflow)");

    private final Row row;

    WorkflowError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
