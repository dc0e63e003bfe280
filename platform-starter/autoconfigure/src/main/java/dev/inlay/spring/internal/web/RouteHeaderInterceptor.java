package dev.inlay.spring.internal.web;

import dev.inlay.app.internal.RouteHeader;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.resource.DefaultServletHttpRequestHandler;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/** Sets the {@link RouteHeader} in a Spring MVC application. */
public final class RouteHeaderInterceptor implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getHeader(RouteHeader.NAME) != null && isRoute(request, handler)) {
            response.setHeader(RouteHeader.NAME, RouteHeader.VALUE);
        }
        return true;
    }

    /** The handlers for static resources match every path, and the controller of the error page gets every missing one. */
    private static boolean isRoute(HttpServletRequest request, Object handler) {
        return request.getDispatcherType() == DispatcherType.REQUEST
                && !(handler instanceof ResourceHttpRequestHandler
                        || handler instanceof DefaultServletHttpRequestHandler);
    }
}
