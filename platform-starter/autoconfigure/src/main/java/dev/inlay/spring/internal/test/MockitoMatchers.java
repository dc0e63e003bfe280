package dev.inlay.spring.internal.test;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds a matcher in an expected call, without depending on Mockito. A matcher returns 0 or null, with which an assertion would compare. */
public final class MockitoMatchers {

    private static final String MOCKITO = "org.mockito.Mockito";
    private static final String MISPLACED = "org.mockito.exceptions.misusing.InvalidUseOfMatchersException";

    private static final @Nullable Method VALIDATE = findValidation(MockitoMatchers.class.getClassLoader());

    private MockitoMatchers() {}

    private static @Nullable Method findValidation(@Nullable ClassLoader loader) {
        return ClassUtils.isPresent(MOCKITO, loader)
                ? ReflectionUtils.findMethod(ClassUtils.resolveClassName(MOCKITO, loader), "validateMockitoUsage")
                : null;
    }

    /**
     * Also makes Mockito forget the matchers, so that they do not break the next use of a mock.
     *
     * @throws IllegalArgumentException if this thread has called a matcher that no mock has taken
     */
    public static void refuse() {
        try {
            if (VALIDATE != null) {
                ReflectionUtils.invokeMethod(VALIDATE, null);
            }
        } catch (RuntimeException misuse) {
            if (!misuse.getClass().getName().equals(MISPLACED)) {
                throw misuse;
            }
            throw new IllegalArgumentException(
                    "the expected call has a matcher of Mockito, such as any(), but TestTasks compares values (cure: pass the arguments themselves, or assert on the list of enqueued())",
                    misuse);
        }
    }
}
