package dev.inlay.internal.conversation;

import static dev.inlay.conversation.ConversationMessage.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.conversation.BlockingConversationClient;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.error.ConversationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.resiliency.ConfiguredPolicies;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ConversationsTests {

    private static final String POLICIES = """
            spec:
              policies:
                retries:
                  twice: {policy: constant, duration: 1ms, maxRetries: 2}
              targets:
                components:
                  retried:
                    outbound: {retry: twice}
            """;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<ConversationRequest> received = new CopyOnWriteArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final TestObservationRegistry observations = TestObservationRegistry.create();
    private final BlockingConversationClient client = client();

    private final class ScriptedFactory implements ComponentFactory {

        @Override
        public String type() {
            return "conversation.scripted";
        }

        @Override
        public List<MetadataField> fields() {
            return new ConversationBlock().componentFields().get("conversation");
        }

        @Override
        public Component create(ComponentContext context) {
            return (LanguageModel) request -> Mono.defer(() -> {
                received.add(request);
                Throwable failure = failures.poll();
                return failure == null
                        ? Mono.just(ConversationResponse.of(
                                request.tools().isEmpty() ? context.name() + "@example.com " + received.size() : ""))
                        : Mono.error(failure);
            });
        }
    }

    private BlockingConversationClient client() {
        TimeSource time = TimeSource.system();
        ComponentRegistry registry = ComponentRegistry.builder(new AppIdentity("app", ""), time, JsonCodec.standard())
                .factories(List.of(new ScriptedFactory()))
                .component("plain", "conversation.scripted", "v1", Map.of(), "the test")
                .component("retried", "conversation.scripted", "v1", Map.of(), "the test")
                .component("cached", "conversation.scripted", "v1", Map.of("responseCacheTTL", "10m"), "the test")
                .component("other", "conversation.scripted", "v1", Map.of("cacheTTL", "10m"), "the test")
                .build();
        registry.start().block(Duration.ofSeconds(10));
        Resource resiliency = new Resource(
                ResourceKind.RESILIENCY, "policies", "", List.of(), new Yaml().load(POLICIES), ResourceSource.of("r"));
        return new Conversations(
                        registry,
                        ConfiguredPolicies.of(
                                List.of(resiliency),
                                CircuitBreakerRegistry.ofDefaults(),
                                RetryRegistry.ofDefaults(),
                                TimeLimiterRegistry.ofDefaults(),
                                PolicyListener.none(),
                                time),
                        ObservedTelemetry.of(observations),
                        TimeSource.of(clock))
                .blocking();
    }

    @Test
    void aCachedResponseAnswersTheSameRequestToTheSameComponentUntilItExpires() {
        String first = client.ask("cached", "hello");
        clock.advanceTimeBy(Duration.ofMinutes(9));
        assertThat(client.ask("cached", "hello")).isEqualTo(first);

        assertThat(client.ask("other", "hello")).startsWith("other").isEqualTo(client.ask("other", "hello"));
        assertThat(client.ask("cached", "hello!")).isNotEqualTo(first);
        ConversationRequest warmer = ConversationRequest.of(user("hello")).withTemperature(1);
        assertThat(client.converse("cached", warmer).text()).isNotEqualTo(first);
        assertThat(client.ask("plain", "hello")).isNotEqualTo(client.ask("plain", "hello"));
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(client.ask("cached", "hello")).isNotEqualTo(first);
    }

    @Test
    void aFullCacheEvictsTheLeastRecentlyUsedResponses() {
        String padding = "x".repeat((int) ResponseCache.MAX_BYTES / 2 / 10);
        String used = client.ask("cached", "used" + padding);
        String unused = client.ask("cached", "unused" + padding);
        IntStream.range(0, 10).forEach(i -> {
            client.ask("cached", i + padding);
            assertThat(client.ask("cached", "used" + padding)).isEqualTo(used);
        });
        String huge = padding.repeat(10);

        assertThat(client.ask("cached", huge)).isNotEqualTo(client.ask("cached", huge));
        assertThat(client.ask("cached", "used" + padding)).isEqualTo(used);
        assertThat(client.ask("cached", "unused" + padding)).isNotEqualTo(unused);
    }

    @Test
    void aFailureIsNotCachedAndSaysWhatToCheck() {
        failures.add(new ConnectException("Connection refused"));

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.ask("cached", "hello"))
                .withMessage("could not ask the language model 'cached': Connection refused"
                        + " (cure: check that the service of the model is running and reachable)")
                .matches(error -> error.isRetryable() && error.code() == ConversationError.INVOKE);
        assertThat(client.ask("cached", "hello")).endsWith("2");
    }

    @Test
    void aPolicyRetriesAnOutageButNoRefusal() {
        failures.add(new ConnectException("Connection refused"));
        failures.add(new RejectedPromptException("the prompt is too long"));

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.ask("retried", "hello"))
                .withMessage("could not ask the language model 'retried': the prompt is too long")
                .matches(error -> !error.isRetryable());
        assertThat(received).hasSize(2);
    }

    @Test
    void promptAndResponseAreScrubbedEachOnItsOwnRequest() {
        ConversationRequest request = ConversationRequest.of(user("I am ann@example.com"));

        assertThat(client.converse("cached", request.scrubbingPrompt()).text()).startsWith("cached@example.com");
        assertThat(client.converse("cached", request.scrubbingResponse()).text())
                .isEqualTo("<EMAIL_ADDRESS> 2")
                .isEqualTo(
                        client.converse("cached", request.scrubbingResponse()).text());
        assertThat(received)
                .extracting(each -> each.messages().get(0).text())
                .containsExactly("I am <EMAIL_ADDRESS>", "I am ann@example.com");
    }

    @Test
    void anInvalidRequestNamesItsFaultAndReachesNoModel() {
        ConversationRequest request = ConversationRequest.of(user("hello"));
        ConversationTool tool = new ConversationTool("clock", "", "{}");

        assertRefused(ConversationRequest.of(), "the request has no message");
        assertRefused(request.withToolChoice("required"), "the tool choice 'required' matches no tool");
        assertRefused(request.withTools(tool).withToolChoice("clok"), "the tool choice 'clok'", "one of [clock]");
        assertRefused(request.withResponseSchema("[]"), "the response schema is not a JSON object");
        assertRefused(request.withTools(new ConversationTool("clock", "", "{")), "the schema of the tool 'clock'");
        assertThat(received).isEmpty();
    }

    private void assertRefused(ConversationRequest request, String beginning, String... more) {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.converse("plain", request))
                .withMessageStartingWith("could not ask the language model 'plain': " + beginning)
                .matches(error -> List.of(more).stream().allMatch(error.getMessage()::contains));
    }

    @Test
    void theErrorForAnUnknownComponentNamesTheOthers() {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.ask("llm", "hello"))
                .withMessageContainingAll("'llm'", "plain", "cached")
                .matches(error -> error.code() == ConversationError.NOT_FOUND);
    }

    @Test
    void theTextOfARequestShowsNoPrompt() {
        assertThat(ConversationRequest.of(user("a secret"))).asString().doesNotContain("secret");
    }

    @Test
    void theTextOfARefusalReachesTheCallerButNoObservation() {
        failures.add(new RejectedPromptException("cannot read 'a secret'"));

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.ask("plain", "a secret"))
                .withMessageContaining("a secret");
        TestObservationRegistryAssert.assertThat(observations)
                .hasObservationWithNameEqualTo("inlay.conversation")
                .that()
                .thenError()
                .hasMessageEndingWith("the service has refused the request")
                .hasRootCauseMessage("the service has refused the request");
    }

    @Test
    void anEmptyAnswerToARequiredToolCallIsRetried() {
        ConversationRequest request = ConversationRequest.of(user("hello"))
                .withTools(new ConversationTool("clock", "", "{}"))
                .withToolChoice("required");

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> client.converse("retried", request))
                .withMessageContaining("neither text nor the required tool call");
        assertThat(received).hasSize(3);
    }
}
