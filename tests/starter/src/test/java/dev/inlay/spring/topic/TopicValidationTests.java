package dev.inlay.spring.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.spring.test.TestEvents;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** An invalid event reaches no method and is not retried. */
@ExtendWith(OutputCaptureExtension.class)
class TopicValidationTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String SECRET = "4111-secret";
    private static final Tea VALID = new Tea("green", 1, Map.of());
    private static final Tea INVALID = new Tea("", 0, Map.of(SECRET, SECRET));
    private static final String REASON = "it is invalid: data.amount: @Positive, data.buyers[]: @Email";

    private static final List<Object> CALLS = new CopyOnWriteArrayList<>();
    private static final List<String> REASONS = new CopyOnWriteArrayList<>();

    interface Named {}

    record Tea(
            @NotBlank(groups = Named.class) String name,
            @Positive int amount,
            Map<String, @Email(message = "${validatedValue} is no address") String> buyers) {}

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Rejected.class)
    static class Application {}

    static class Rejected {

        @Topic(name = "rejected")
        void rejected(MessageHeaders headers) {
            REASONS.add(String.valueOf(headers.first("deadLetterReason")));
        }
    }

    static class Listener {

        @Topic(name = "one", deadLetterTopic = "rejected")
        void one(MessageHeaders headers, @Valid Tea tea) {
            CALLS.add(tea);
        }

        @Topic(name = "dropped")
        void dropped(@Valid CloudEvent<Tea> event) {
            CALLS.add(event);
        }

        @Topic(name = "named")
        void named(@Validated(Named.class) List<Tea> teas) {
            CALLS.add(teas);
        }

        @Topic(name = "unchecked")
        void unchecked(Tea tea) {
            CALLS.add(tea);
        }
    }

    static class Bulk {

        /** Fails once, after which only the valid events may come again. */
        @Topic(name = "bulk", maxEvents = 3, maxWaitMillis = 60_000, deadLetterTopic = "rejected")
        void bulk(List<@Valid Tea> teas) {
            CALLS.add(teas);
            if (CALLS.size() == 1) {
                throw new IllegalStateException("not now");
            }
        }
    }

    @Validated
    static class Proxied {

        @Topic(name = "amounts")
        void amount(@Min(1) int amount) {
            CALLS.add(amount);
        }
    }

    @RestController
    @Import(Application.class)
    static class Controller {

        @PostMapping("/data")
        @Topic(name = "data", deadLetterTopic = "rejected")
        void data(@Valid @RequestBody Tea tea) {
            CALLS.add(tea);
        }

        @PostMapping("/event")
        @Topic(name = "event", deadLetterTopic = "rejected")
        void event(@Valid @RequestBody CloudEvent<Tea> event) {
            CALLS.add(String.valueOf(event.data()));
        }

        /** A status that would be retried. */
        @ExceptionHandler
        @ResponseStatus(HttpStatus.CONFLICT)
        void failed(Exception error) {
            CALLS.add("refused");
        }
    }

    @AfterEach
    void clear() {
        CALLS.clear();
        REASONS.clear();
    }

    private static SpringApplicationBuilder application(Class<?>... beans) {
        return new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "inlay.pubsub.listener.retry.max-attempts=3",
                        "inlay.pubsub.listener.retry.initial-interval=1ms");
    }

    @Test
    void onlyValidEventsReachAMethod(CapturedOutput log) {
        try (ConfigurableApplicationContext context =
                application(Listener.class, Proxied.class, Bulk.class).run()) {
            TestEvents events = context.getBean(TestEvents.class);

            events.deliver("pubsub", "one", INVALID);
            events.deliver("pubsub", "dropped", INVALID);
            events.deliver("pubsub", "dropped", null);
            events.deliver("pubsub", "dropped", Map.of("amount", SECRET));
            events.deliver("pubsub", "named", List.of(VALID, INVALID));
            events.deliver("pubsub", "amounts", 0);

            assertThat(CALLS).isEmpty();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(REASONS).containsExactly(REASON));
            assertThat(log)
                    .contains(
                            "of topic dropped in pubsub is not delivered again: " + REASON,
                            "it is invalid: data: @NotNull",
                            "cannot be read as " + Tea.class.getName() + " at amount",
                            "it is invalid: data[1].name: @NotBlank",
                            "it is invalid: data: @Min")
                    .doesNotContain(SECRET, "is tried again");

            for (Tea tea : List.of(VALID, INVALID, VALID)) {
                context.getBean(PublishClient.class).blocking().publish("pubsub", "bulk", tea);
            }
            await().atMost(LIMIT).until(() -> CALLS.size() == 2 && REASONS.size() == 2);
            events.deliver("pubsub", "one", VALID);
            events.deliver("pubsub", "unchecked", INVALID);
            events.deliver("pubsub", "amounts", 1);

            assertThat(CALLS).containsExactly(List.of(VALID, VALID), List.of(VALID, VALID), VALID, INVALID, 1);
            assertThat(log.getOut()).containsOnlyOnce("of topic bulk in pubsub is not delivered again");
        }
    }

    @Test
    void withoutAValidatorEventsAreDeliveredAndTheLogSaysSo(CapturedOutput log) {
        try (ConfigurableApplicationContext context = application(Listener.class)
                .initializers(starting -> starting.addBeanFactoryPostProcessor(
                        beans -> ((BeanDefinitionRegistry) beans).removeBeanDefinition("defaultValidator")))
                .run()) {
            context.getBean(TestEvents.class).deliver("pubsub", "one", INVALID);

            assertThat(CALLS).containsExactly(INVALID);
            assertThat(log)
                    .contains("The events of Listener.one are not validated")
                    .doesNotContain("Listener.unchecked");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void anInvalidEventOfAnEndpointIsNotRetried(WebApplicationType type, @TempDir Path folder) throws Exception {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            ConfigurableApplicationContext context = launcher.start(
                    Controller.class,
                    "shop",
                    type,
                    "--inlay.state.path=" + launcher.stateFile("shop"),
                    "--inlay.components.pubsub.type=pubsub.in-memory",
                    "--inlay.pubsub.listener.retry.max-attempts=3");

            for (String topic : List.of("data", "event")) {
                context.getBean(PublishClient.class).blocking().publish("pubsub", topic, INVALID);
                context.getBean(PublishClient.class).blocking().publish("pubsub", topic, VALID);
            }

            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(REASONS).containsExactly(REASON, REASON);
                assertThat(CALLS).containsExactlyInAnyOrder("refused", VALID, VALID.toString());
            });
        }
    }
}
