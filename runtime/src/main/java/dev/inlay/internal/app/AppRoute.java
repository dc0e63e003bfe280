package dev.inlay.internal.app;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MethodPath;

/** Turns a route of the application, as a manifest or a flag gives it, into a request. */
public final class AppRoute {

    private AppRoute() {}

    /** @param route a path, which a query may follow. Escapes in both stay as they are */
    public static InvokeRequest request(String appId, String verb, String route) {
        int mark = route.indexOf('?');
        return new InvokeRequest(
                appId,
                verb,
                MethodPath.inRequestLine(mark < 0 ? route : route.substring(0, mark)),
                mark < 0 ? "" : MethodPath.inRequestLine(route.substring(mark + 1)),
                MessageHeaders.empty(),
                MessageBody.empty());
    }
}
