package dev.inlay.spring.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.internal.Proxies;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.util.ClassUtils;

/** What Spring Boot configures for an application, although the starter brings the R2DBC driver for PostgreSQL. Nothing connects. */
class ApplicationR2dbcTests {

    private static final String ADDRESS = "r2dbc:postgresql://shop@127.0.0.1/shop";

    @ParameterizedTest(name = "{0} with {1} gets {2}")
    @CsvSource({
        "neither,      nothing,             DataSource",
        "neither,      jdbc-url,            DataSource",
        "neither,      r2dbc-url,           ConnectionFactory",
        "neither,      r2dbc-url jdbc-url,  DataSource ConnectionFactory",
        "neither,      details,             DataSource ConnectionFactory",
        "spring-r2dbc, nothing,             DataSource",
        "spring-r2dbc, jdbc-url,            DataSource",
        "spring-r2dbc, details,             ConnectionFactory DatabaseClient R2dbcTransactionManager",
        "spring-r2dbc, details jdbc-url,    DataSource ConnectionFactory DatabaseClient",
        "spring-r2dbc, r2dbc-url jdbc-url,  ConnectionFactory DatabaseClient R2dbcTransactionManager",
        "spring-data,  nothing,             DataSource",
        "spring-data,  details jdbc-url,    ConnectionFactory DatabaseClient R2dbcTransactionManager",
        "spring-data,  own-factory,         ConnectionFactory DatabaseClient R2dbcTransactionManager",
        "spring-data,  details excluded,    DataSource",
        "spring-data,  details annotated,   DataSource",
        "neither,      details same-name,   DataSource",
        "neither,      details excluded,    DataSource"
    })
    void anApplicationGetsTheBeansThatItHasAskedFor(String library, String settings, String expected) {
        ApplicationContextRunner application = applicationWith(library);
        for (String setting : settings.split(" ", -1)) {
            application = switch (setting) {
                case "jdbc-url" -> application.withPropertyValues("spring.datasource.url=jdbc:h2:mem:shop");
                case "r2dbc-url" -> application.withPropertyValues("spring.r2dbc.url=" + ADDRESS);
                case "details" -> withDetails(application, bootType("R2dbcConnectionDetails"), ADDRESS);
                case "own-factory" ->
                    application.withBean(ConnectionFactory.class, () -> ConnectionFactories.get(ADDRESS));
                case "same-name" -> application.withBean("connectionFactory", String.class, () -> "for RabbitMQ");
                case "annotated" -> application.withUserConfiguration(WithoutR2dbc.class);
                case "excluded" ->
                    application.withPropertyValues("spring.autoconfigure.exclude="
                            + bootType("R2dbcAutoConfiguration").getName());
                default -> application;
            };
        }

        application.run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(Stream.of(
                                    DataSource.class,
                                    ConnectionFactory.class,
                                    DatabaseClient.class,
                                    R2dbcTransactionManager.class)
                            .filter(type -> !context.getBeansOfType(type).isEmpty())
                            .map(Class::getSimpleName))
                    .containsExactly(expected.split(" ", -1));
        });
    }

    /** Docker Compose gives such details to every application with a MySQL. */
    @Test
    void anApplicationWithJdbcStartsBesideDetailsForWhichThereIsNoDriver() {
        withDetails(applicationWith("neither"), bootType("R2dbcConnectionDetails"), "r2dbc:mysql://127.0.0.1/shop")
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(DataSource.class));
    }

    private static ApplicationContextRunner applicationWith(String library) {
        String[] hiddenPackages =
                switch (library) {
                    case "neither" -> new String[] {"org.springframework.data.r2dbc", "org.springframework.r2dbc"};
                    case "spring-r2dbc" -> new String[] {"org.springframework.data.r2dbc"};
                    default -> new String[0];
                };
        ClassLoader withoutTestDrivers = new FilteredClassLoader(hiddenPackages) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                        .filter(resource -> !resource.getPath().matches(".*r2dbc-(h2|mariadb).*"))
                        .toList());
            }
        };
        return new ApplicationContextRunner()
                .withClassLoader(withoutTestDrivers)
                .withUserConfiguration(Application.class);
    }

    private static <T> ApplicationContextRunner withDetails(
            ApplicationContextRunner application, Class<T> type, String url) {
        Object identity = new Object();
        T details = Proxies.proxy(
                type,
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(identity, arguments)
                        : ConnectionFactoryOptions.parse(url));
        return application.withBean(type, () -> details);
    }

    /** It is in another package in each generation. */
    private static Class<?> bootType(String name) {
        return Stream.of("autoconfigure.r2dbc.", "r2dbc.autoconfigure.")
                .map(part -> "org.springframework.boot." + part + name)
                .filter(type -> ClassUtils.isPresent(type, null))
                .map(type -> ClassUtils.resolveClassName(type, null))
                .findFirst()
                .orElseThrow();
    }

    @Configuration(proxyBeanMethods = false)
    @Import(DatabaseAutoConfigurations.class)
    static class Application {}

    @Import(ExcludingSelector.class)
    static class WithoutR2dbc {}

    /** As a second {@code @EnableAutoConfiguration}, with an exclusion. */
    static class ExcludingSelector extends DatabaseAutoConfigurations {

        @Override
        protected Set<String> getExclusions(AnnotationMetadata metadata, AnnotationAttributes attributes) {
            return Set.of(bootType("R2dbcAutoConfiguration").getName());
        }
    }

    /** As {@code @EnableAutoConfiguration}, with its filters and its order, but only for connections and transactions. */
    static class DatabaseAutoConfigurations extends AutoConfigurationImportSelector {

        @Override
        protected AnnotationAttributes getAttributes(AnnotationMetadata metadata) {
            return new AnnotationAttributes(Map.of("exclude", new String[0], "excludeName", new String[0]));
        }

        @Override
        protected List<String> getCandidateConfigurations(
                AnnotationMetadata metadata, AnnotationAttributes attributes) {
            return super.getCandidateConfigurations(metadata, attributes).stream()
                    .filter(
                            name -> name.matches(
                                    ".*\\.(DataSource|R2dbc|R2dbcTransactionManager|Transaction|Inlay\\w+R2dbc)AutoConfiguration"))
                    .toList();
        }
    }
}
