package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.List;
import org.junit.jupiter.api.Test;

class StarterGenerationListenerTests {

    @Test
    void acceptsTheStarterForTheVersionOfTheApplication() {
        assertThatNoException().isThrownBy(() -> StarterGenerationListener.check("3.5.16", List.of(3)));
        assertThatNoException().isThrownBy(() -> StarterGenerationListener.check("4.2.0", List.of(4)));
    }

    @Test
    void namesTheRightStarter() {
        assertThatExceptionOfType(WrongStarterException.class)
                .isThrownBy(() -> StarterGenerationListener.check("4.2.0", List.of(3)))
                .withMessage("The application uses Spring Boot 4.2.0, but Inlay's starter on the class path is"
                        + " inlay-spring-boot-starter, for Spring Boot 3.")
                .satisfies(failure -> assertThat(failure.expected()).isEqualTo("inlay-spring-boot4-starter"));
    }

    @Test
    void rejectsTwoStarters() {
        assertThatExceptionOfType(WrongStarterException.class)
                .isThrownBy(() -> StarterGenerationListener.check("3.5.16", List.of(3, 4)))
                .withMessageContaining("inlay-spring-boot-starter, for Spring Boot 3 and inlay-spring-boot4-starter");
    }
}
