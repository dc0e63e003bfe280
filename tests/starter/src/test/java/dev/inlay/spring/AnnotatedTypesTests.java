package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.actor.ActorClassRegistrar;
import dev.inlay.spring.internal.invoke.InvokeExchangeRegistrar;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Import;

class AnnotatedTypesTests {

    /** Spring Modulith registers its JPA entities in this way. */
    @Test
    void aPackageThatALibraryAddsAfterTheScanIsAmongThoseOfTheApplication() {
        new ApplicationContextRunner()
                .withUserConfiguration(Application.class, Scan.class, Library.class)
                .run(context -> assertThat(AutoConfigurationPackages.get(context.getBeanFactory()))
                        .containsExactly("example.shop", "library.entities"));
    }

    @AutoConfigurationPackage(basePackages = "example.shop")
    static class Application {}

    @Import({ActorClassRegistrar.class, InvokeExchangeRegistrar.class})
    static class Scan {}

    @AutoConfigurationPackage(basePackages = "library.entities")
    static class Library {}
}
