package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@ExtendWith(OutputCaptureExtension.class)
class MissingWebServerListenerTests {

    private static final String WARNING = "has no web server";
    private static final String WEBFLUX = "org.springframework.web.reactive.DispatcherHandler";

    @RestController
    static class Orders {
        @GetMapping("/orders")
        String all() {
            return "[]";
        }
    }

    /** As those of GraphQL and of messaging. */
    @Controller
    static class WithoutPaths {}

    @Test
    void aControllerWithoutAWebServerIsReportedWithTheDependency(CapturedOutput log) {
        check(Orders.class);

        assertThat(log).contains(WARNING, Orders.class.getName(), "spring-boot-starter-webflux");
    }

    @Test
    void webFluxAsAClientIsNoWebServer(CapturedOutput log) {
        check(Orders.class, WEBFLUX);

        assertThat(log).contains(WARNING);
    }

    @Test
    void otherApplicationsGetNoWarning(CapturedOutput log) {
        check(WithoutPaths.class);
        check(Orders.class, "org.springframework.web.servlet.DispatcherServlet");
        check(Orders.class, WEBFLUX, "org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration");

        assertThat(log).doesNotContain(WARNING);
    }

    private static void check(Class<?> controller, String... classes) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(controller)) {
            MissingWebServerListener.check(context, Set.of(classes)::contains);
        }
    }
}
