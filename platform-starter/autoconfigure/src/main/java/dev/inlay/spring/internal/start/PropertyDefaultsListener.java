package dev.inlay.spring.internal.start;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySource.StubPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Adds default properties. They prevent the libraries of the runtime from
 * changing the application: Spring Boot configures features depending on the classes on the class path, and the
 * defaults restore what it would do without the starter. In tests they also isolate the application. All properties of
 * the application take precedence.
 */
public final class PropertyDefaultsListener
        implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    private static final String PROPERTY_SOURCE_NAME = "inlayPropertyDefaults";

    /** The default properties of {@code SpringApplication}. */
    private static final String APPLICATION_DEFAULTS_NAME = "defaultProperties";

    /**
     * Spring Boot's property source for logging.expect-correlation-id, which is true if Micrometer Tracing is present.
     */
    private static final String LOG_CORRELATION_SOURCE_NAME = "logCorrelation";

    /** Only the environment of a servlet application has this property source. */
    private static final String SERVLET_CONTEXT_SOURCE_NAME = "servletContextInitParams";

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        addDefaults(event.getEnvironment(), event.getSpringApplication().getClassLoader());
    }

    static void addDefaults(ConfigurableEnvironment environment, ClassLoader classes) {
        Predicate<String> isPresent = name -> ClassUtils.isPresent(name, classes);
        Map<String, Object> defaults = defaultsForClassPath(isPresent);
        if (hasOnlyTheServletApi(environment, isPresent)) {
            defaults.put("spring.main.web-application-type", "none");
        }
        if (TestDetector.isTest()) {
            defaults.put("inlay.isolated", "true");
        }
        MutablePropertySources sources = environment.getPropertySources();
        PropertySource<?> applicationDefaults = sources.get(APPLICATION_DEFAULTS_NAME);
        if (applicationDefaults != null) {
            // Spring Boot moves the defaults of SpringApplication to the end, after the source that is added here.
            defaults.keySet().removeIf(applicationDefaults::containsProperty);
        }
        MapPropertySource source = new MapPropertySource(PROPERTY_SOURCE_NAME, defaults);
        if (sources.contains(LOG_CORRELATION_SOURCE_NAME)) {
            sources.addBefore(LOG_CORRELATION_SOURCE_NAME, source);
        } else {
            sources.addLast(source);
        }
    }

    /**
     * With spring-web, which the complete starter brings, Spring Boot takes the Servlet API of any library as the sign
     * of a web application, and then fails for lack of a server.
     */
    static boolean hasOnlyTheServletApi(ConfigurableEnvironment environment, Predicate<String> isPresent) {
        // A container that deploys the application has replaced the stub by now.
        boolean needsEmbeddedServer =
                environment.getPropertySources().get(SERVLET_CONTEXT_SOURCE_NAME) instanceof StubPropertySource;
        return needsEmbeddedServer
                && Stream.of(
                                "org.springframework.web.servlet.DispatcherServlet",
                                "org.springframework.web.reactive.DispatcherHandler",
                                "org.glassfish.jersey.servlet.ServletContainer",
                                "org.apache.catalina.startup.Tomcat",
                                "org.eclipse.jetty.server.Server",
                                "io.undertow.Undertow")
                        .noneMatch(isPresent);
    }

    /** @param isPresent whether the class with the given name is present */
    static Map<String, Object> defaultsForClassPath(Predicate<String> isPresent) {
        Map<String, Object> defaults = new LinkedHashMap<>();
        // Without WebFlux, Reactor Netty is a dependency of the runtime only and must not become the HTTP client.
        if (Stream.of(
                        "org.springframework.web.reactive.function.client.WebClient",
                        "org.apache.hc.client5.http.impl.classic.HttpClients",
                        "org.eclipse.jetty.client.HttpClient")
                .noneMatch(isPresent)) {
            defaults.put("spring.http.client.factory", "jdk");
            defaults.put("spring.http.clients.imperative.factory", "jdk");
        }
        // Without a tracer, each log line would contain an empty correlation id.
        if (Stream.of("io.micrometer.tracing.brave.bridge.BraveTracer", "io.micrometer.tracing.otel.bridge.OtelTracer")
                .noneMatch(isPresent)) {
            defaults.put("logging.expect-correlation-id", "false");
        }
        // Lettuce is a dependency of the runtime and must not replace Jedis.
        if (isPresent.test("redis.clients.jedis.Jedis")) {
            defaults.put("spring.data.redis.client-type", "jedis");
        }
        // With Jackson 2, which is a dependency of the runtime, Spring Boot 4 would answer for Actuator's endpoints.
        if (!isPresent.test("org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration")) {
            defaults.put("management.endpoints.jackson2.isolated-object-mapper", "false");
        }
        // If the start fails while a connection attempt is pending, Netty logs an error with a stack trace for each
        // listener that it cannot notify, before the actual cause is reported.
        defaults.put("logging.level.io.netty.util.concurrent.DefaultPromise.rejectedExecution", "off");
        return defaults;
    }

    /**
     * Between Spring Boot's {@code EnvironmentPostProcessorApplicationListener}, which loads the properties of the
     * application, and its {@code LoggingApplicationListener}, which reads the levels.
     */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 15;
    }
}
