package dev.inlay.spring.internal.method;

import dev.inlay.InlayRuntime;
import java.lang.annotation.Annotation;

/**
 * Registers the methods with an annotation.
 *
 * @param <A> the annotation
 */
public interface MethodKind<A extends Annotation> {

    Class<A> annotation();

    /** @throws InvalidBeanMethodException if the method cannot be called as the annotation says */
    void add(BeanMethod method, A annotation);

    /** Called after the last method, also if there is none. Fails if settings are for methods that do not exist. */
    default void checkSettings() {}

    /** Called at the end, if the application has any such method. */
    void register(InlayRuntime runtime);
}
