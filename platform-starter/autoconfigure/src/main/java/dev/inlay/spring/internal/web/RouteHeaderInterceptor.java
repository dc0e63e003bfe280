package dev.inlay.spring.internal.web;

import dev.inlay.internal.app.RouteHeader;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.resource.DefaultServletHttpRequestHandler;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/** Sets the {@link RouteHeader} in a Spring MVC application, and ends a request with that header that has no route. */
public final class RouteHeaderInterceptor implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        // The controller of the error page gets every missing path.
        if (request.getHeader(RouteHeader.NAME) == null || request.getDispatcherType() == DispatcherType.ERROR) {
            return true;
        } else if (isRoute(handler, request)) {
            response.setHeader(RouteHeader.NAME, RouteHeader.VALUE);
            return true;
        } else if (request.getDispatcherType() != DispatcherType.REQUEST) {
            // A route or a filter has forwarded it to a file.
            return true;
        }
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        return false;
    }

    /** The handlers for static resources match every path. */
    static boolean isRoute(Object handler, HttpServletRequest request) {
        return handler instanceof ResourceHttpRequestHandler files
                ? Routes.hasFile(files.getLocations(), request.getServletPath())
                : !(handler instanceof DefaultServletHttpRequestHandler);
    }
}
