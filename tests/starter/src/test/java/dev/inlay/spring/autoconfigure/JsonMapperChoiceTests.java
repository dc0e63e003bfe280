package dev.inlay.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.BootClasses;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** {@code inlay.json-mapper} has the same effect with both generations of Spring Boot and Jackson. */
class JsonMapperChoiceTests {

    record Customer(String customerName) {}

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class))
            .withPropertyValues("inlay.app-id=shop", "inlay.isolated=true");

    @ParameterizedTest
    @CsvSource({"standard, customerName", "application, customer_name"})
    void theChosenMapperWritesAndBothFormatsAreRead(String mapper, String written) {
        application
                .withConfiguration(AutoConfigurations.of(BootClasses.JACKSON, InlayJacksonAutoConfiguration.class))
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE", "inlay.json-mapper=" + mapper)
                .run(context -> {
                    BlockingStateClient state =
                            context.getBean(StateClient.class).blocking();
                    state.save("new", new Customer("ann"));
                    assertThat(state.get("new", byte[].class).orElseThrow())
                            .asString(UTF_8)
                            .isEqualTo("{\"" + written + "\":\"ann\"}");
                    for (String name : new String[] {"customerName", "customer_name"}) {
                        state.save("old", ("{\"" + name + "\":\"bob\"}").getBytes(UTF_8));
                        assertThat(state.get("old", Customer.class)).contains(new Customer("bob"));
                    }
                });
    }

    @Test
    void choosingAMapperThatIsMissingFailsTheStart() {
        application
                .withPropertyValues("inlay.json-mapper=application")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("Add spring-boot-starter-jackson"));
    }
}
