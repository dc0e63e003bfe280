package dev.inlay.spring.internal.actor;

import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.FailureStatus;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;

/** Finds the HTTP status with which a controller would respond to an exception. */
final class DeclaredStatuses {

    private static final boolean HAS_WEB =
            ClassUtils.isPresent("org.springframework.web.ErrorResponse", DeclaredStatuses.class.getClassLoader());

    private static final String ACCESS_DENIED = "org.springframework.security.access.AccessDeniedException";

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 32;

    private DeclaredStatuses() {}

    /** The status of the exception or of its first cause that has one, as in Spring MVC; null for none. */
    static @Nullable FailureStatus of(Throwable failure) {
        return causes(failure)
                .map(DeclaredStatuses::ownStatus)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The same, but null unless that status is the one of a failed actor call. */
    static @Nullable FailureStatus ofActor(Throwable failure) {
        return causes(failure)
                .filter(cause -> ownStatus(cause) != null)
                .findFirst()
                .map(cause -> cause instanceof ActorMethodException call ? call.status() : null)
                .orElse(null);
    }

    /** Whether Spring Security has denied access in this process. */
    static boolean isAccessDenied(Throwable failure) {
        return causes(failure).anyMatch(DeclaredStatuses::deniesAccess);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    private static @Nullable FailureStatus ownStatus(Throwable failure) {
        if (failure instanceof ActorMethodException nested) {
            return nested.status();
        }
        FailureStatus declared = HAS_WEB ? Web.status(failure) : null;
        return declared == null && deniesAccess(failure) ? new FailureStatus(403, "") : declared;
    }

    private static boolean deniesAccess(Throwable failure) {
        return Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(ACCESS_DENIED));
    }

    /** Apart, because spring-web is optional. */
    private static final class Web {

        static @Nullable FailureStatus status(Throwable failure) {
            if (failure instanceof ErrorResponse response) {
                String reason = failure instanceof ResponseStatusException known
                        ? known.getReason()
                        : response.getBody().getDetail();
                return new FailureStatus(response.getStatusCode().value(), reason == null ? "" : reason);
            }
            ResponseStatus annotation =
                    AnnotatedElementUtils.findMergedAnnotation(failure.getClass(), ResponseStatus.class);
            return annotation == null
                    ? null
                    : new FailureStatus(annotation.code().value(), annotation.reason());
        }
    }
}
