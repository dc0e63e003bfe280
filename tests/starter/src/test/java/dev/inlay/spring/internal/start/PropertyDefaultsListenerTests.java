package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.context.support.StandardServletEnvironment;

class PropertyDefaultsListenerTests {

    private static final String HTTP_CLIENT = "spring.http.client.factory";
    private static final String CORRELATION_ID = "logging.expect-correlation-id";
    private static final String JACKSON_2 = "management.endpoints.jackson2.isolated-object-mapper";

    @Test
    void theLibrariesOfTheRuntimeDoNotChangeTheApplication() {
        assertThat(PropertyDefaultsListener.defaultsForClassPath(name -> false))
                .containsEntry(HTTP_CLIENT, "jdk")
                .containsEntry(CORRELATION_ID, "false")
                .containsEntry(JACKSON_2, "false")
                .doesNotContainKey("spring.data.redis.client-type");
    }

    @Test
    void theLibrariesOfTheApplicationHaveTheirUsualEffect() {
        Set<String> libraries = Set.of(
                "org.apache.hc.client5.http.impl.classic.HttpClients",
                "io.micrometer.tracing.otel.bridge.OtelTracer",
                "redis.clients.jedis.Jedis",
                "org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration");

        assertThat(PropertyDefaultsListener.defaultsForClassPath(libraries::contains))
                .doesNotContainKeys(HTTP_CLIENT, CORRELATION_ID, JACKSON_2)
                .containsEntry("spring.data.redis.client-type", "jedis");
    }

    @Test
    void theServletApiWithoutAServerMakesNoWebApplication() {
        StandardServletEnvironment embedded = new StandardServletEnvironment();
        StandardServletEnvironment deployed = new StandardServletEnvironment();
        deployed.initPropertySources(new MockServletContext(), null);

        assertThat(PropertyDefaultsListener.hasOnlyTheServletApi(embedded, name -> false))
                .isTrue();
        assertThat(PropertyDefaultsListener.hasOnlyTheServletApi(embedded, name -> name.endsWith(".Tomcat")))
                .isFalse();
        assertThat(PropertyDefaultsListener.hasOnlyTheServletApi(deployed, name -> false))
                .isFalse();
    }

    @Test
    void theDefaultPropertiesOfSpringApplicationTakePrecedence() {
        PropertySource<?> defaults = new MapPropertySource("defaultProperties", Map.of("inlay.isolated", "false"));
        MockEnvironment environment = new MockEnvironment();
        environment.getPropertySources().addLast(defaults);

        PropertyDefaultsListener.addDefaults(environment, getClass().getClassLoader());
        // As SpringApplication does afterwards.
        environment.getPropertySources().remove(defaults.getName());
        environment.getPropertySources().addLast(defaults);

        assertThat(environment.getProperty("inlay.isolated")).isEqualTo("false");
    }
}
