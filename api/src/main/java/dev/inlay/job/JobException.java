package dev.inlay.job;

import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.JobSchedulerException;

/** A failed call of the scheduler. The status depends on the reason only if a job was scheduled, as in Dapr. */
public final class JobException extends InlayException {

    private static final long serialVersionUID = 1;

    private JobException(JobError code, int httpStatus, GrpcStatus grpcStatus, JobSchedulerException cause) {
        this(code, httpStatus, grpcStatus, code.text(ErrorMessages.of(cause)), cause);
    }

    private JobException(
            JobError code, int httpStatus, GrpcStatus grpcStatus, String text, JobSchedulerException cause) {
        super(code, httpStatus, grpcStatus, text, cause);
    }

    /**
     * Creates the exception for a failed call of the scheduler.
     *
     * @param code the error code
     * @param cause the cause
     * @return the exception
     */
    public static JobException of(JobError code, JobSchedulerException cause) {
        if (code != JobError.SCHEDULE) {
            return new JobException(code, code.httpStatus(), code.grpcStatus(), cause);
        }
        return switch (cause.reason()) {
            case INVALID -> new JobException(code, 400, GrpcStatus.INVALID_ARGUMENT, cause);
            case EXISTS -> new JobException(code, 409, GrpcStatus.ALREADY_EXISTS, cause);
            case UNAVAILABLE -> new JobException(code, 503, GrpcStatus.UNAVAILABLE, cause);
            case DISABLED, NO_STORE, FAILED -> new JobException(code, code.httpStatus(), code.grpcStatus(), cause);
        };
    }

    /**
     * For an operation that Dapr has no text for.
     *
     * @param code the error code
     * @param attempt what the caller has tried to do
     * @param cause the cause
     * @return the exception
     */
    public static InlayException of(JobError code, String attempt, JobSchedulerException cause) {
        InlayException explained = CallerErrors.explain(of(code, cause), attempt);
        return new JobException(
                code, explained.httpStatus(), explained.grpcStatus(), ErrorMessages.of(explained), cause);
    }

    /**
     * Whether there is already a job with the same name.
     *
     * @param error the failure of a call
     * @return whether a job with that name exists
     */
    public static boolean isDuplicate(Throwable error) {
        return error instanceof JobException job && job.grpcStatus() == GrpcStatus.ALREADY_EXISTS;
    }
}
