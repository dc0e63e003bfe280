package dev.inlay.internal.network.api;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A part of Dapr's API that Inlay does not have. Each error says so. The first one is also logged, because some SDKs retry without
 * showing the error. Thread-safe.
 */
public final class MissingFeature {

    private static final Logger LOG = LoggerFactory.getLogger(MissingFeature.class);

    private final String reason;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    /** @param name what follows "Inlay does not have" */
    public MissingFeature(String name) {
        this.reason = "Inlay does not have " + name + "; run an application that needs them with Dapr's sidecar";
    }

    /** The error for a call. SDKs do not take its status for a temporary failure. */
    public InlayException unimplemented() {
        CommonError code = CommonError.API_UNIMPLEMENTED;
        log(code.code());
        return new InlayException(code, code.text() + " (" + reason + ")");
    }

    private void log(String code) {
        if (!isLogged.getAndSet(true)) {
            LOG.warn("A call was rejected with {}: {}. Further calls are not logged", code, reason);
        }
    }
}
