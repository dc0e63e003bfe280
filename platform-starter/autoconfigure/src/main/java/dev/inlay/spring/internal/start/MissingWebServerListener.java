package dev.inlay.spring.internal.start;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns about controllers that nothing can serve. The starter brings their annotations but no web server, so such an
 * application compiles and starts. It is not an error: a worker may share its packages with a web application.
 */
final class MissingWebServerListener implements ApplicationListener<ApplicationStartedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(MissingWebServerListener.class);

    /** By name, because the slim starter does not have the class. */
    private static final String MAPPING = "org.springframework.web.bind.annotation.RequestMapping";

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        ConfigurableApplicationContext context = event.getApplicationContext();
        check(context, name -> ClassUtils.isPresent(name, context.getClassLoader()));
    }

    /** @param isPresent whether the class with the given name is present */
    static void check(ListableBeanFactory beans, Predicate<String> isPresent) {
        if (hasWebFramework(isPresent)) {
            return;
        }
        List<String> controllers = Arrays.stream(beans.getBeanNamesForAnnotation(Controller.class))
                .flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .map(ClassUtils::getUserClass)
                .filter(type -> Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
                        .anyMatch(MissingWebServerListener::isMapped))
                .map(Class::getName)
                .toList();
        if (!controllers.isEmpty()) {
            LOG.warn(
                    "The application has no web server, so these controllers get no requests: {}. Add the dependency"
                            + " org.springframework.boot:spring-boot-starter-webflux, or spring-boot-starter-web for"
                            + " servlets.",
                    String.join(", ", controllers));
        }
    }

    /** An application that has one and runs without a server was configured to do so. */
    private static boolean hasWebFramework(Predicate<String> isPresent) {
        // With Spring Boot 4, spring-webflux alone is only a client.
        boolean configuresWebFlux = Stream.of(
                        "org.springframework.boot.autoconfigure.web.reactive.HttpHandlerAutoConfiguration",
                        "org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration")
                .anyMatch(isPresent);
        return isPresent.test("org.springframework.web.servlet.DispatcherServlet")
                || (configuresWebFlux && isPresent.test("org.springframework.web.reactive.DispatcherHandler"));
    }

    private static boolean isMapped(AnnotatedElement method) {
        return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(MAPPING);
    }
}
