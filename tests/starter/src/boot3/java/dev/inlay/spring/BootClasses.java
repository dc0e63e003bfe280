package dev.inlay.spring;

import dev.inlay.spring.internal.actuator.ComponentHealth;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.boot.actuate.health.CompositeReactiveHealthContributor;
import org.springframework.boot.actuate.health.NamedContributor;
import org.springframework.boot.actuate.health.ReactiveHealthIndicator;
import org.springframework.boot.autoconfigure.data.redis.ClientResourcesBuilderCustomizer;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.autoconfigure.web.reactive.HttpHandlerAutoConfiguration;
import org.springframework.boot.autoconfigure.web.reactive.WebFluxAutoConfiguration;
import org.springframework.boot.autoconfigure.web.reactive.function.client.WebClientAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.javapoet.ClassName;

/** What tests use of the classes that have other names in each generation of Spring Boot. */
public final class BootClasses {

    public static final Class<?> REDIS = RedisAutoConfiguration.class;
    public static final Class<?> WEB_CLIENT = WebClientAutoConfiguration.class;
    public static final Class<?> JACKSON = JacksonAutoConfiguration.class;
    public static final Class<?> HTTP_HANDLER = HttpHandlerAutoConfiguration.class;
    public static final Class<?> WEB_FLUX = WebFluxAutoConfiguration.class;

    private BootClasses() {}

    /** Returns a context for ahead-of-time processing. */
    public static DefaultGenerationContext generationContext(GeneratedFiles files) {
        return new DefaultGenerationContext(new ClassNameGenerator(ClassName.get("test", "Application")), files);
    }

    /** Returns the health of each component. */
    public static Map<String, ComponentHealth> health(ApplicationContext context) {
        return context.getBean("inlayHealthContributor", CompositeReactiveHealthContributor.class).stream()
                .collect(Collectors.toMap(
                        NamedContributor::getName,
                        component -> Objects.requireNonNull(((ReactiveHealthIndicator) component.getContributor())
                                .getHealth(true)
                                .map(health ->
                                        new ComponentHealth(health.getStatus().getCode(), health.getDetails()))
                                .block(Duration.ofSeconds(20)))));
    }

    /** Adds the connection details of a server, as Testcontainers does. */
    public static ApplicationContextRunner withRedis(ApplicationContextRunner application, int port, String password) {
        return application.withBean(RedisConnectionDetails.class, () -> new RedisConnectionDetails() {
            @Override
            public String getPassword() {
                return password;
            }

            @Override
            public Standalone getStandalone() {
                return Standalone.of("127.0.0.1", port);
            }
        });
    }

    /** Customizes the client resources of the application. */
    public static ApplicationContextRunner withClientResources(
            ApplicationContextRunner application, Consumer<ClientResources.Builder> customizer) {
        return application.withBean(ClientResourcesBuilderCustomizer.class, () -> customizer::accept);
    }
}
