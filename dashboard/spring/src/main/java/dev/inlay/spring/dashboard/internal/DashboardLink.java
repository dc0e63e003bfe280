package dev.inlay.spring.dashboard.internal;

import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Says at the start where the dashboard is, or why there is none. */
final class DashboardLink implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(DashboardLink.class);

    private final ObjectProvider<DashboardAuthorization> authorization;
    private final String path;

    DashboardLink(ObjectProvider<DashboardAuthorization> authorization, String path) {
        this.authorization = authorization;
        this.path = path;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        DashboardAuthorization available = authorization.getIfAvailable();
        Environment environment = event.getApplicationContext().getEnvironment();
        if (available == null) {
            LOG.warn(
                    "The property inlay.dashboard.enabled has no effect, because the application has no web server (cure: add Spring MVC or WebFlux)");
        } else {
            available.announce(origin(environment) + basePath(event.getApplicationContext(), environment) + path);
        }
    }

    /** Empty without a server of the application's own, as in a WAR or a test. */
    private static String origin(Environment environment) {
        String port = environment.getProperty("local.server.port");
        boolean hasKey = environment.containsProperty("server.ssl.bundle")
                || environment.containsProperty("server.ssl.key-store")
                || environment.containsProperty("server.ssl.certificate");
        boolean hasTls = environment.getProperty("server.ssl.enabled", Boolean.class, hasKey);
        return port == null ? "" : (hasTls ? "https" : "http") + "://localhost:" + port;
    }

    private static String basePath(ApplicationContext context, Environment environment) {
        List<String> names = context.containsBean("servletContext")
                ? List.of("server.servlet.context-path", "spring.mvc.servlet.path")
                : List.of("spring.webflux.base-path");
        return names.stream()
                .map(name -> environment.getProperty(name, "").replaceAll("^/|/$", ""))
                .filter(part -> !part.isEmpty())
                .map(part -> "/" + part)
                .collect(Collectors.joining());
    }
}
