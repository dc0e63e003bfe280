package dev.inlay.spring.internal.web;

import dev.inlay.internal.app.RouteHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.NoHandlerFoundException;

/** Keeps a request with the {@link RouteHeader} for which Spring MVC finds no handler from the application's exception handlers. */
public final class MissingRouteResolver implements HandlerExceptionResolver, Ordered {

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception exception) {
        if (handler != null
                || request.getHeader(RouteHeader.NAME) == null
                || !(exception instanceof NoHandlerFoundException
                        || exception instanceof HttpRequestMethodNotSupportedException)) {
            return null;
        }
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        return new ModelAndView();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
