package dev.inlay.internal.job.scheduler;

import org.jspecify.annotations.Nullable;

/** The jobs of a {@link JobSource} cannot be moved. */
public final class UnreadableSourceException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnreadableSourceException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
