package dev.inlay.spring.internal.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rules out the classes that have no method with an annotation, which are nearly all beans. It reads each class once, whereas
 * Spring's search reads the whole hierarchy again for each method and annotation. Not thread-safe.
 */
final class MethodAnnotations {

    private final Map<Class<?>, Set<Class<? extends Annotation>>> byClass = new HashMap<>();

    /** False only if no method of the class or its supertypes has the annotation, directly or as a meta-annotation. */
    boolean mayHave(Class<?> type, Class<? extends Annotation> annotation) {
        try {
            return of(type).contains(annotation);
        } catch (LinkageError e) {
            // The search decides whether a class that cannot be read is an error.
            return true;
        }
    }

    /** The same, but false for a class that cannot be read. */
    boolean has(Class<?> type, Class<? extends Annotation> annotation) {
        return mayHave(type, annotation) && byClass.containsKey(type);
    }

    private Set<Class<? extends Annotation>> of(@Nullable Class<?> type) {
        if (type == null || type.getName().startsWith("java.")) {
            return Set.of();
        }
        Set<Class<? extends Annotation>> found = byClass.get(type);
        if (found == null) {
            found = new HashSet<>(of(type.getSuperclass()));
            for (Class<?> implemented : type.getInterfaces()) {
                found.addAll(of(implemented));
            }
            for (Method method : type.getDeclaredMethods()) {
                add(method.getDeclaredAnnotations(), found);
            }
            byClass.put(type, found);
        }
        return found;
    }

    private static void add(Annotation[] annotations, Set<Class<? extends Annotation>> found) {
        for (Annotation annotation : annotations) {
            if (found.add(annotation.annotationType())) {
                add(annotation.annotationType().getDeclaredAnnotations(), found);
            }
        }
    }
}
