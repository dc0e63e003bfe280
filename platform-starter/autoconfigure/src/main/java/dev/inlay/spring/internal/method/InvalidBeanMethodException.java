package dev.inlay.spring.internal.method;

import java.lang.annotation.Annotation;

/** A method cannot be called as its annotation says. */
public final class InvalidBeanMethodException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    /** @param problem what is wrong, and what is expected */
    public InvalidBeanMethodException(BeanMethod method, Class<? extends Annotation> annotation, String problem) {
        super("the method " + method + " with @" + annotation.getSimpleName() + " " + problem);
    }
}
