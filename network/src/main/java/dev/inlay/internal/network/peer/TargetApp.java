package dev.inlay.internal.network.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import io.grpc.Status;

/** Parses the app id of a call: {@code id} or {@code id.namespace}. */
public final class TargetApp {

    private static final String SERVES = "this instance serves ";

    private TargetApp() {}

    /**
     * The application to call.
     *
     * @param self the caller; its namespace is used for an id without one
     * @throws InlayException if the text has another format
     */
    public static AppIdentity parse(String target, AppIdentity self) {
        if (target.isEmpty()) {
            throw InlayException.of(InvokeError.NO_APP_ID);
        }
        int dot = target.indexOf('.');
        if (dot < 0) {
            return new AppIdentity(target, self.namespace());
        }
        if (dot == 0 || dot == target.length() - 1 || target.indexOf('.', dot + 1) >= 0) {
            throw InlayException.of(
                    InvokeError.FAILED, target, "invalid app id " + target + " (expected: id or id.namespace)");
        }
        return new AppIdentity(target.substring(0, dot), target.substring(dot + 1));
    }

    /** Whether a call goes to the caller itself. An empty namespace equals {@code default}. */
    public static boolean isSame(AppIdentity app, AppIdentity self) {
        return app.appId().equals(self.appId()) && named(app.namespace()).equals(named(self.namespace()));
    }

    /** The error for a call that reached the wrong instance, or has another app id. */
    static Status notServed(AppIdentity target, AppIdentity self) {
        return Status.PERMISSION_DENIED.withDescription(
                SERVES + describe(self) + " and does not forward calls to " + describe(target));
    }

    /**
     * Converts the status of {@link #notServed} into a connection failure: another application has taken over the
     * address, so the callee did not respond.
     */
    static Status asSeenByCaller(Status end) {
        String description = end.getDescription();
        return end.getCode() == Status.Code.PERMISSION_DENIED && description != null && description.startsWith(SERVES)
                ? Status.UNAVAILABLE
                        .withDescription(description)
                        .withCause(new NoResponseException(description, false, null))
                : end;
    }

    private static String describe(AppIdentity app) {
        return "application " + app.appId() + " in namespace " + named(app.namespace());
    }

    private static String named(String namespace) {
        return namespace.isEmpty() ? AppIdentity.DEFAULT_NAMESPACE : namespace;
    }
}
