package dev.inlay.spring.internal.actor;

import dev.inlay.actor.FailureStatus;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;

/**
 * Lets Spring MVC respond with the status that the exception of an actor declares. It comes after the application's exception handlers
 * and Spring's own resolvers.
 */
public final class ActorStatusResolver extends ResponseStatusExceptionResolver {

    @Override
    protected @Nullable ModelAndView doResolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        FailureStatus status = DeclaredStatuses.ofActor(failure);
        // Spring Security's filter has its own response, such as a login page for an anonymous user.
        if (status == null || DeclaredStatuses.isAccessDenied(failure)) {
            return null;
        }
        try {
            return applyStatusAndReason(status.code(), status.reason(), response);
        } catch (IOException | IllegalStateException e) {
            logger.debug("The status of an actor's exception cannot be sent", e);
            return null;
        }
    }
}
