package dev.inlay.error;

/** The errors of jobs. */
public enum JobError implements ErrorCode {
    /**
     * The job was not scheduled.
     *
     * <p>The text ends with the reason. If the schedule is invalid, it says what was expected. If there is already a job with
     * this name, choose another one, or set {@code overwrite}. {@code scheduler clients are disabled} means that the runtime has
     * no scheduler: start the sidecar with {@code --scheduler-host-address}.
     */
    SCHEDULE(
            "DAPR_SCHEDULER_SCHEDULE_JOB",
            Category.JOB,
            500,
            GrpcStatus.INTERNAL,
            "failed to schedule job due to: %s",
            Reason.of("DAPR_SCHEDULER_SCHEDULE_JOB", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The job could not be read.
     *
     * <p>If the text ends with {@code job not found}, there is no job with this name, or it was triggered for the last time.
     */
    GET(
            "DAPR_SCHEDULER_GET_JOB",
            Category.JOB,
            500,
            GrpcStatus.INTERNAL,
            "failed to get job due to: %s",
            Reason.of("DAPR_SCHEDULER_GET_JOB", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The job was not deleted.
     *
     * <p>The text ends with the reason. Deleting a job that does not exist is no error.
     */
    DELETE(
            "DAPR_SCHEDULER_DELETE_JOB",
            Category.JOB,
            500,
            GrpcStatus.INTERNAL,
            "failed to delete job due to: %s",
            Reason.of("DAPR_SCHEDULER_DELETE_JOB", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The request contains no job.
     *
     * <p>Set the field {@code job}.
     */
    EMPTY(
            "DAPR_SCHEDULER_EMPTY",
            Category.JOB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "Job is empty",
            Reason.of("DAPR_SCHEDULER_EMPTY", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The request does not name the job.
     *
     * <p>Set the name of the job.
     */
    NAME_EMPTY(
            "DAPR_SCHEDULER_JOB_NAME_EMPTY",
            Category.JOB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "Name is empty",
            Reason.of("DAPR_SCHEDULER_JOB_NAME_EMPTY", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The jobs could not be listed.
     *
     * <p>The text ends with the reason, for example that the scheduler cannot be reached.
     */
    LIST(
            "DAPR_SCHEDULER_LIST_JOBS",
            Category.JOB,
            500,
            GrpcStatus.INTERNAL,
            "failed to list jobs due to: %s",
            Reason.of("DAPR_SCHEDULER_LIST_JOBS", Reason.APP_ID, Reason.NAMESPACE)),
    /**
     * The name of the job is in the path and in the body.
     *
     * <p>Remove {@code name} from the body.
     */
    NAME_TWICE(
            "DAPR_SCHEDULER_JOB_NAME",
            Category.JOB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "Set the job name in the url only",
            Reason.of("DAPR_SCHEDULER_JOB_NAME", Reason.APP_ID)),
    /**
     * The job has no time at which it is to run.
     *
     * <p>Set {@code schedule}, {@code dueTime} or both.
     */
    SCHEDULE_EMPTY(
            "DAPR_SCHEDULER_SCHEDULE_EMPTY",
            Category.JOB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "Schedule is empty",
            Reason.of("DAPR_SCHEDULER_SCHEDULE_EMPTY", Reason.APP_ID, Reason.NAMESPACE));

    private final Row row;

    JobError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text, Reason reason) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, reason);
    }

    @Override
    public Row row() {
        return row;
    }
}
