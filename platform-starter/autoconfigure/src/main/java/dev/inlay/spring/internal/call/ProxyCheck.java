package dev.inlay.spring.internal.call;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Finds the methods that a proxy cannot intercept. */
public final class ProxyCheck {

    private static final Pattern ADVICE = Pattern.compile(
            "org\\.springframework\\.((transaction|cache|retry|resilience)\\.annotation\\.(?!Enable)"
                    + "|security\\.access\\.|scheduling\\.annotation\\.Async)|jakarta\\.transaction\\.|io\\.github\\.resilience4j\\.");

    private ProxyCheck() {}

    /**
     * Null if the method works.
     *
     * @param exposed the class of the object that is called, which may be that of a proxy
     */
    static @Nullable String problem(Class<?> exposed, Method method) {
        int modifiers = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
        boolean isProxied = SpringProxy.class.isAssignableFrom(exposed) && !Modifier.isStatic(modifiers);
        if (isProxied && Proxy.isProxyClass(exposed)) {
            return ClassUtils.hasMethod(exposed, method.getName(), method.getParameterTypes())
                    ? null
                    : "cannot be called, because the proxy of its bean has only the interfaces (cure: declare it in one, or set spring.aop.proxy-target-class=true)";
        } else if (modifiers == 0) {
            return isProxied && !canOverride(exposed, method)
                    ? "is package-private in another package, so the proxy of its bean cannot pass calls on to it (cure: make it protected or public)"
                    : null;
        }
        String cause = "is " + Modifier.toString(modifiers) + ", so ";
        String cure = " (cure: remove that modifier; in Kotlin, use the compiler plugin kotlin-spring)";
        if (isProxied) {
            return cause + "the proxy of its bean cannot pass calls on to it" + cure;
        }
        return MergedAnnotations.from(method).stream()
                .filter(each -> ADVICE.matcher(each.getType().getName()).lookingAt())
                .findFirst()
                .map(each -> cause + "no proxy applies its @" + each.getType().getSimpleName() + cure)
                .orElse(null);
    }

    /** Whether a subclass in the package of the type can override the method. */
    public static boolean canOverride(Class<?> type, Method method) {
        int modifiers = method.getModifiers();
        return (modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0
                && ((modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                        || method.getDeclaringClass().getPackageName().equals(type.getPackageName()));
    }
}
