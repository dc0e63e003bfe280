package dev.inlay.spring;

import dev.inlay.spring.internal.actuator.ComponentHealth;
import io.lettuce.core.resource.ClientResources;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.health.contributor.CompositeReactiveHealthContributor;
import org.springframework.boot.health.contributor.ReactiveHealthContributors.Entry;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.webclient.autoconfigure.WebClientAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.javapoet.ClassName;

/** What tests use of the classes that have other names in each generation of Spring Boot. */
public final class BootClasses {

    public static final Class<?> REDIS = DataRedisAutoConfiguration.class;
    public static final Class<?> WEB_CLIENT = WebClientAutoConfiguration.class;
    public static final Class<?> JACKSON = JacksonAutoConfiguration.class;
    public static final Class<?> HTTP_HANDLER = HttpHandlerAutoConfiguration.class;
    public static final Class<?> WEB_FLUX = WebFluxAutoConfiguration.class;

    private BootClasses() {}

    /** Returns a context for ahead-of-time processing. */
    public static DefaultGenerationContext generationContext(GeneratedFiles files) {
        // By reflection, because Spring 7.1 has renamed the class of the first parameter.
        for (Constructor<?> constructor : DefaultGenerationContext.class.getConstructors()) {
            if (constructor.getParameterCount() == 2) {
                try {
                    Object names = constructor
                            .getParameterTypes()[0]
                            .getConstructor(ClassName.class)
                            .newInstance(ClassName.get("test", "Application"));
                    return (DefaultGenerationContext) constructor.newInstance(names, files);
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError(e.getMessage(), e);
                }
            }
        }
        throw new LinkageError("DefaultGenerationContext has no constructor with two parameters");
    }

    /** Returns the health of each component. */
    public static Map<String, ComponentHealth> health(ApplicationContext context) {
        return context.getBean("inlayHealthContributor", CompositeReactiveHealthContributor.class).stream()
                .collect(Collectors.toMap(
                        Entry::name,
                        component -> Objects.requireNonNull(((ReactiveHealthIndicator) component.contributor())
                                .health(true)
                                .map(health ->
                                        new ComponentHealth(health.getStatus().getCode(), health.getDetails()))
                                .block(Duration.ofSeconds(20)))));
    }

    /** Adds the connection details of a server, as Testcontainers does. */
    public static ApplicationContextRunner withRedis(ApplicationContextRunner application, int port, String password) {
        return application.withBean(DataRedisConnectionDetails.class, () -> new DataRedisConnectionDetails() {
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
