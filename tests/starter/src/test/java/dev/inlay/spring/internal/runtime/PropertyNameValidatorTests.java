package dev.inlay.spring.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class PropertyNameValidatorTests {

    @Test
    void anApplicationThatEnablesTheDashboardWithoutItsLibraryIsTold(CapturedOutput log) {
        PropertyNameValidator.validate(new MockEnvironment().withProperty("inlay.dashboard.enabled", "true"));

        assertThat(log).contains("add the dependency dev.inlay:inlay-dashboard");
    }
}
