package dev.inlay.internal.component;

import dev.inlay.component.ComponentInitException;
import dev.inlay.error.InlayException;
import dev.inlay.internal.failure.BrokerException;
import java.io.IOException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.concurrent.TimeoutException;

/** Recognizes the failures of a backing service that is unavailable. */
public final class Outages {

    private static final int MAX_DEPTH = 8;

    private Outages() {}

    /** Whether the failure or one of its causes shows an outage, so that the same call can succeed later. */
    public static boolean caused(Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++, cause = cause.getCause()) {
            if (cause instanceof BrokerException classified) {
                // The broker knows better than the types of its client's exceptions.
                return classified.isRetryable();
            }
            if (cause instanceof IOException
                    || cause instanceof TimeoutException
                    || cause instanceof SQLTransientException
                    || cause instanceof SQLNonTransientConnectionException
                    || cause instanceof ComponentInitException
                    || (cause instanceof InlayException known && known.isRetryable())) {
                return true;
            }
        }
        return false;
    }
}
