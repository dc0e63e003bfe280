package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.mock.env.MockEnvironment;

class DriverImportFilterTests {

    /** Otherwise an application with JPA would lose its DataSource to the driver that the starter brings. */
    @ParameterizedTest
    @CsvSource({
        "'', '', '', false",
        "'', '', datasource, false",
        "'', '', r2dbc, true",
        "'', '', r2dbc datasource, false",
        "'', io.r2dbc.h2.H2ConnectionFactoryProvider, '', true",
        "DatabaseClient, '', '', true",
        "DatabaseClient, '', datasource, false",
        "DatabaseClient, '', r2dbc datasource, true",
        "R2dbcEntityTemplate, '', datasource, true"
    })
    void springBootConfiguresR2dbcOnlyForApplicationsThatUseIt(
            String ownClass, String ownDriver, String urls, boolean isConfigured, @TempDir Path library)
            throws IOException {
        Path services = Files.createDirectories(library.resolve("META-INF/services"));
        Files.writeString(services.resolve("io.r2dbc.spi.ConnectionFactoryProvider"), "# A licence\n" + ownDriver);
        MockEnvironment environment = new MockEnvironment();
        for (String technology : urls.split(" ", -1)) {
            environment.setProperty("spring." + technology + ".url", "any");
        }
        String[] candidates = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "another"
        };

        try (URLClassLoader classes = new URLClassLoader(
                new URL[] {library.toUri().toURL()}, getClass().getClassLoader())) {
            DriverImportFilter filter = new DriverImportFilter(
                    (name, loader) -> name.endsWith(".PostgresBrokerFactory") || name.endsWith("." + ownClass));
            filter.setBeanClassLoader(classes);
            filter.setEnvironment(environment);

            assertThat(filter.match(candidates, mock(AutoConfigurationMetadata.class)))
                    .containsExactly(isConfigured, isConfigured, true);
        }
    }
}
