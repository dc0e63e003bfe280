package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.support.ErrorMessages;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/** Reads annotations by Spring's rules. */
public record SpringAnnotations(StringValueResolver expressions) implements AnnotationReader {

    @Override
    public String resolve(String text) {
        try {
            return text.isEmpty()
                    ? text
                    : Objects.requireNonNullElse(expressions.resolveStringValue(text), "")
                            .strip();
        } catch (BeansException e) {
            throw new IllegalArgumentException(ErrorMessages.of(e), e);
        }
    }

    @Override
    public <A extends Annotation> @Nullable A find(Class<?> owner, Method method, Class<A> type) {
        A found = AnnotatedElementUtils.findMergedAnnotation(method, type);
        // A superclass may have the method for an interface that only the owner implements.
        for (Class<?> implemented : ClassUtils.getAllInterfacesForClassAsSet(owner)) {
            Method declared =
                    ClassUtils.getMethodIfAvailable(implemented, method.getName(), method.getParameterTypes());
            if (found == null && declared != null) {
                found = AnnotatedElementUtils.findMergedAnnotation(declared, type);
            }
        }
        return found;
    }
}
