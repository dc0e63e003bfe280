package dev.inlay.internal.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.message.MessageHeaders;

/**
 * Sets the headers that identify the caller to the callee. They replace the values that a request already has; the
 * {@code Forwarded} family is appended to.
 */
public final class CallerHeaders {

    public static final String CALLER_APP_ID = "dapr-caller-app-id";
    public static final String CALLER_NAMESPACE = "dapr-caller-namespace";
    public static final String CALLEE_APP_ID = "dapr-callee-app-id";

    private final AppIdentity self;
    private final HostAddress host;
    private final String forwarded;

    public CallerHeaders(AppIdentity self, HostAddress host) {
        this.self = self;
        this.host = host;
        String node = host.address().indexOf(':') >= 0 ? "\"[" + host.address() + "]\"" : host.address();
        this.forwarded = "for=" + node + ";by=" + node + ";host=" + host.name();
    }

    public MessageHeaders addTo(MessageHeaders headers, AppIdentity callee) {
        return headers.toBuilder()
                .add("X-Forwarded-For", host.address())
                .add("X-Forwarded-Host", host.name())
                .add("Forwarded", forwarded)
                .set("destination-app-id", callee.appId())
                .set(CALLER_APP_ID, self.appId())
                .set(CALLER_NAMESPACE, namespaceOf(self))
                .set(CALLEE_APP_ID, callee.appId())
                .build();
    }

    /** The headers of a call that an application makes to itself. */
    public static MessageHeaders forOwnApplication(MessageHeaders headers, AppIdentity self) {
        return withCaller(headers, self).toBuilder()
                .set(CALLEE_APP_ID, self.appId())
                .build();
    }

    /** Sets the caller. */
    public static MessageHeaders withCaller(MessageHeaders headers, AppIdentity caller) {
        return headers.toBuilder()
                .set(CALLER_APP_ID, caller.appId())
                .set(CALLER_NAMESPACE, namespaceOf(caller))
                .build();
    }

    /** Removes the app ids of caller and callee, for services that are not Dapr applications. */
    public static MessageHeaders removeFrom(MessageHeaders headers) {
        return headers.contains(CALLER_APP_ID) || headers.contains(CALLER_NAMESPACE) || headers.contains(CALLEE_APP_ID)
                ? headers.toBuilder()
                        .remove(CALLER_APP_ID)
                        .remove(CALLER_NAMESPACE)
                        .remove(CALLEE_APP_ID)
                        .build()
                : headers;
    }

    public static String namespaceOf(AppIdentity caller) {
        return caller.namespaceOrDefault();
    }
}
