package dev.inlay.testkit.conversation;

import static dev.inlay.conversation.ConversationMessage.assistant;
import static dev.inlay.conversation.ConversationMessage.system;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.component.Component;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.testkit.component.ComponentRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What every {@link LanguageModel} promises. A model's test extends this class, creates the component and, where the defaults do not
 * fit, overrides what differs. The kit checks the form of the answers, not their wisdom, so a very small model passes it.
 *
 * <p>Every test runs on a fresh component.
 */
public abstract class LanguageModelKit implements ComponentRules {

    private static final String CITY = """
            {"type": "object", "properties": {"city": {"type": "string", "enum": ["Paris", "Rome"]}},
             "required": ["city"], "additionalProperties": false}""";
    private static final ConversationTool WEATHER =
            new ConversationTool("weather", "Gives the weather in a city.", CITY);
    private static final ConversationMessage QUESTION = user("What is the weather in Paris?");
    private static final ConversationMessage GREETING = user("Say hello.");

    private @Nullable LanguageModel model;

    /** Creates the component. The kit calls {@code init} and {@code close} on it. */
    protected abstract LanguageModel createModel() throws Exception;

    /** A component with this key, which its service does not know; null if there are no keys. */
    protected @Nullable LanguageModel createModelWithWrongKey(String key) throws Exception {
        return null;
    }

    /** Whether answers match a response schema. Otherwise the kit checks only that a request may have one. */
    protected boolean followsSchemas() {
        return true;
    }

    /** The limit of tokens for answers in free text, of which the kit needs only the beginning. Raise it for a model that reasons. */
    protected int maxTokens() {
        return 4;
    }

    @BeforeEach
    final void openModel() throws Exception {
        LanguageModel created = createModel();
        model = created;
        await(created.init());
    }

    @AfterEach
    final void closeModel() {
        if (model != null) {
            await(model.close());
        }
    }

    @Override
    public final Component component() {
        return model();
    }

    private LanguageModel model() {
        return Objects.requireNonNull(model, "createModel() failed");
    }

    private ConversationRequest request(ConversationMessage... messages) {
        return ConversationRequest.of(messages).withTemperature(0).withMaxTokens(maxTokens());
    }

    /** With room for a whole JSON object. */
    private ConversationRequest question() {
        return request(QUESTION).withMaxTokens(maxTokens() + 40);
    }

    private static void assertIsText(ConversationResponse response) {
        assertThat(response.message().role()).isEqualTo(Role.ASSISTANT);
        assertThat(response.text()).isNotBlank();
        assertThat(response.toolCalls()).isEmpty();
        assertThat(response.finishReason()).isIn(ConversationResponse.STOP, ConversationResponse.LENGTH);
    }

    @Test
    final void a_prompt_gets_an_answer_whose_usage_adds_up_if_it_is_reported() {
        ConversationResponse response = result(model().converse(request(GREETING)));

        assertIsText(response);
        TokenUsage usage = response.usage();
        if (usage != null) {
            assertThat(usage.promptTokens()).isPositive().isGreaterThanOrEqualTo(usage.cachedTokens());
            assertThat(usage.completionTokens()).isPositive().isGreaterThanOrEqualTo(usage.reasoningTokens());
        }
    }

    @Test
    final void a_conversation_may_have_every_role_names_parts_any_text_and_options() {
        ConversationRequest request = request(
                        system("Be brief."),
                        new ConversationMessage(Role.DEVELOPER, List.of("Be kind."), null, List.of(), null),
                        new ConversationMessage(Role.USER, List.of("grüß 你好 🔑", "\"\\{}"), "Jo Doe", List.of(), null),
                        assistant("Hello."),
                        GREETING)
                .withPromptCacheRetention(Duration.ofHours(24))
                .withMetadata(Map.of("unknown", "value"));

        assertIsText(result(model().converse(request)));
    }

    @Test
    final void a_required_tool_is_asked_for_and_its_result_continues_the_conversation() {
        ConversationResponse asking =
                result(model().converse(question().withTools(WEATHER).withToolChoice("required")));

        assertThat(asking.toolCalls())
                .as(asking.text())
                .extracting(ToolCall::name)
                .containsOnly("weather");
        assertThat(asking.finishReason()).isEqualTo(ConversationResponse.TOOL_CALLS);

        ConversationRequest continued = request(QUESTION, asking.message());
        for (ToolCall call : asking.toolCalls()) {
            continued = continued.followedBy(toolResult(call, "It is sunny."));
        }
        assertThat(result(model().converse(continued)).text()).isNotBlank();
    }

    @Test
    final void the_tool_that_the_choice_names_is_asked_for() {
        ConversationRequest request = question()
                .withTools(WEATHER, new ConversationTool("time", "", "{}"))
                .withToolChoice("weather");

        assertThat(result(model().converse(request)).toolCalls())
                .extracting(ToolCall::name)
                .contains("weather");
    }

    @Test
    final void a_response_schema_shapes_the_text_of_the_answer() {
        ConversationResponse response = result(model().converse(question().withResponseSchema(CITY)));

        assertIsText(response);
        if (followsSchemas()) {
            assertThat(response.text()).matches("\\s*\\{\\s*\"city\"\\s*:\\s*\"(Paris|Rome)\"\\s*}\\s*");
        }
    }

    @Test
    final void requests_at_the_same_time_are_all_answered_also_after_a_cancellation() {
        Mono<ConversationResponse> call = Mono.defer(() -> model().converse(request(GREETING)));
        call.subscribe().dispose();

        assertThat(result(Flux.merge(call, call, call).collectList()))
                .hasSize(3)
                .allSatisfy(LanguageModelKit::assertIsText);
    }

    @Test
    final void a_wrong_key_is_a_rejection_that_does_not_show_the_key() throws Exception {
        String key = "wrong-key-0123456789";
        LanguageModel stranger = createModelWithWrongKey(key);
        assumeTrue(stranger != null, "the service has no keys");
        LanguageModel created = Objects.requireNonNull(stranger);
        try {
            await(created.init());

            assertThat(failureOf(created.converse(request(GREETING))))
                    .isInstanceOf(RejectedPromptException.class)
                    .hasMessageNotContaining(key);
        } finally {
            await(created.close());
        }
    }
}
