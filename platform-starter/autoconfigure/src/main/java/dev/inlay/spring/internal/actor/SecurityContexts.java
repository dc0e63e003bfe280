package dev.inlay.spring.internal.actor;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/**
 * Gives a method the authentication of its caller in the form that it reads, whichever form the caller has. Spring Security has two in
 * a Reactor context: the value of {@code SecurityContextHolder} under the name of the class {@code SecurityContext}, and the {@code
 * Mono} of {@code ReactiveSecurityContextHolder} under the class itself.
 *
 * @param reactiveKey that class
 */
record SecurityContexts(Class<?> reactiveKey) {

    private static final String THREAD_KEY = "org.springframework.security.core.context.SecurityContext";

    /** Null if the application has no Spring Security. */
    static @Nullable SecurityContexts find(@Nullable ClassLoader classes) {
        return ClassUtils.isPresent(THREAD_KEY, classes)
                ? new SecurityContexts(ClassUtils.resolveClassName(THREAD_KEY, classes))
                : null;
    }

    Mono<Object> intercept(Mono<Object> call, boolean isReactive) {
        return Mono.deferContextual(caller -> {
            if (caller.<Object>getOrDefault(reactiveKey, null) instanceof Mono<?> reactive) {
                // A plain method changes the user of its own calls on its thread, so only that form must remain.
                return reactive.singleOptional()
                        .flatMap(security ->
                                call.contextWrite(context -> (isReactive ? context : context.delete(reactiveKey))
                                        .delete(THREAD_KEY)
                                        .putNonNull(THREAD_KEY, security.orElse(null))));
            }
            Object bound = isReactive ? caller.getOrDefault(THREAD_KEY, null) : null;
            return bound == null ? call : call.contextWrite(context -> context.put(reactiveKey, Mono.just(bound)));
        });
    }
}
