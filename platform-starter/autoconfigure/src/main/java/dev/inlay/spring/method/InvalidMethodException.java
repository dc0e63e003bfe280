package dev.inlay.spring.method;

import dev.inlay.annotation.InternalApi;
import dev.inlay.spring.internal.method.BeanMethod;
import java.lang.annotation.Annotation;

/** A method cannot be called as its annotation says. */
public final class InvalidMethodException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    /** @param problem what is wrong, and what is expected */
    @InternalApi
    public InvalidMethodException(BeanMethod method, Class<? extends Annotation> annotation, String problem) {
        super("the method " + method + " with @" + annotation.getSimpleName() + " " + problem);
    }
}
