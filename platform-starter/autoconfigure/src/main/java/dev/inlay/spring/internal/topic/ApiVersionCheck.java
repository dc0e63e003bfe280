package dev.inlay.spring.internal.topic;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.server.ResponseStatusException;

/** Finds out whether Spring's API versioning refuses a request without a version. By reflection, because Spring 6 has no versioning. */
final class ApiVersionCheck {

    private ApiVersionCheck() {}

    static boolean requiresVersion(BeanFactory beans) {
        return Stream.of("mvcApiVersionStrategy", "webFluxApiVersionStrategy")
                .filter(beans::containsBean)
                .map(beans::getBean)
                .anyMatch(ApiVersionCheck::refusesRequestWithoutVersion);
    }

    private static boolean refusesRequestWithoutVersion(Object strategy) {
        Method standard = ClassUtils.getMethodIfAvailable(strategy.getClass(), "getDefaultVersion");
        Method validation = ClassUtils.getMethodIfAvailable(strategy.getClass(), "validateVersion", (Class<?>[]) null);
        // Without versioning, the bean stands for null.
        if (standard == null || validation == null || ReflectionUtils.invokeMethod(standard, strategy) != null) {
            return false;
        }
        try {
            ReflectionUtils.invokeMethod(validation, strategy, null, null);
            return false;
        } catch (ResponseStatusException missingVersion) {
            return true;
        }
    }
}
