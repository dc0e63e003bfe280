package dev.inlay.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.inlay.secret.SecretClient;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** The complete starter has the PostgreSQL components, whether or not an application uses them. */
class UnusedPostgresTests {

    static class PasswordFromASecretStore {

        @Bean
        JdbcConnectionDetails details(SecretClient secrets) {
            return mock(JdbcConnectionDetails.class);
        }
    }

    @Test
    void theConnectionDetailsOfAnApplicationMayDependOnTheRuntime() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(InlayAutoConfiguration.class, InlayPostgresAutoConfiguration.class))
                .withUserConfiguration(PasswordFromASecretStore.class)
                .withPropertyValues("inlay.isolated=true", "spring.application.name=shop")
                .run(context -> assertThat(context).hasSingleBean(JdbcConnectionDetails.class));
    }
}
