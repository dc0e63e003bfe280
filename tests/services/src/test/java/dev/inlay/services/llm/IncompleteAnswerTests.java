package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.support.PlainAnswers;
import dev.inlay.testkit.internal.ConsoleOutput;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class IncompleteAnswerTests {

    private static final ConversationRequest HI = ConversationRequest.of(user("Hi"));

    private final ScriptedService service = new ScriptedService();

    @AfterEach
    void stop() {
        service.close();
    }

    /** In the forms of OpenAI and of Anthropic at once. */
    private void respondWithCalls(String reason, String... tools) {
        String calls = Stream.of(tools).map(tool -> """
                        {"type": "tool_use", "id": "%1$s", "name": "%1$s", "input": {}, "function": {"name": "%1$s", "arguments": "{}"}}""".formatted(tool)).collect(Collectors.joining(", ", "[", "]"));
        service.respond(200, """
                {"stop_reason": "%1$s", "content": %2$s, "choices": [{"finish_reason": "%1$s", "message": {"tool_calls": %2$s}}]}""".formatted(reason, calls));
    }

    @ParameterizedTest
    @CsvSource({"deepseek, insufficient_system_resource", "mistral, error", "openai, abort"})
    void a_generation_that_broke_off_is_a_failure_that_a_policy_may_retry(String type, String reason) {
        service.respond(200, """
                {"choices": [{"finish_reason": "%s", "message": {"content": "The total is 1"}}]}""".formatted(reason));

        assertThat(failureOf(service.model(type).converse(HI)))
                .isNotInstanceOf(RejectedPromptException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("total");
    }

    @ParameterizedTest
    @CsvSource({
        "openai, length",
        "mistral, model_length",
        "anthropic, max_tokens",
        "anthropic, model_context_window_exceeded"
    })
    void a_call_that_the_limit_has_cut_off_is_not_handed_out(String type, String reason) {
        LanguageModel model = service.model(type);
        respondWithCalls(reason, "whole", "cut");
        respondWithCalls(reason, "cut");

        ConversationResponse response = result(model.converse(HI));

        assertThat(response.toolCalls()).extracting(ToolCall::name).containsExactly("whole");
        assertThat(response.finishReason()).isEqualTo("length");
        assertThat(failureOf(model.converse(HI)))
                .isInstanceOf(RejectedPromptException.class)
                .hasMessageContaining("raise maxTokens");
    }

    @ParameterizedTest
    @CsvSource({"openai, content_filter", "anthropic, refusal"})
    void a_call_that_a_filter_has_cut_off_is_not_handed_out(String type, String reason) {
        respondWithCalls(reason, "cut");

        ConversationResponse response = result(service.model(type).converse(HI));

        assertThat(response.toolCalls()).isEmpty();
        assertThat(response.finishReason()).isEqualTo("content_filter");
    }

    @ParameterizedTest
    @CsvSource({"length, true", "stop, false"})
    void a_text_without_its_finish_reason_is_reported_if_it_was_cut_off(String reason, boolean isReported) {
        ConversationResponse response =
                new ConversationResponse(ConversationMessage.assistant("The total"), reason, "m", null);

        String log = ConsoleOutput.during(
                () -> assertThat(PlainAnswers.textOf("llm", response)).isEqualTo("The total"));

        assertThat(log.contains("raise maxTokens")).isEqualTo(isReported);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'path': 'a'}       | 50 | true",
                "{'path': 'unterm | 9 | true",
                "{'path': 'a',       | 9  | true",
                "{'path': 'a'}       | 49 | false",
                "{path: 'a'}         | 9  | false"
            })
    void a_call_that_a_server_reports_as_complete_is_checked(String arguments, int tokens, boolean isCutOff) {
        service.respond(200, """
                {"choices": [{"finish_reason": "tool_calls", "message": {"tool_calls": [{"id": "a", "function": {"name": "write", "arguments": "%s"}}]}}],
                 "usage": {"completion_tokens": %d}}""".formatted(arguments.replace("'", "\\\""), tokens));
        Mono<ConversationResponse> call = service.model("openai").converse(HI.withMaxTokens(50));

        if (isCutOff) {
            assertThat(failureOf(call)).hasMessageContaining("raise maxTokens");
        } else {
            assertThat(result(call).toolCalls()).hasSize(1);
        }
    }

    @Test
    void a_choice_with_an_error_is_a_failure() {
        service.respond(200, """
                {"choices": [{"finish_reason": null, "error": {"code": 502}, "message": {"content": "The total is 1"}}]}""");

        assertThat(failureOf(service.model("openai").converse(HI)))
                .hasMessageContaining("has broken off the answer, with the reason 502");
    }

    @Test
    void a_structured_answer_of_anthropic_with_missing_fields_is_not_returned() {
        respondWithCalls("max_tokens", "response");

        assertThat(failureOf(service.model("anthropic").converse(HI.withResponseSchema("{\"type\": \"object\"}"))))
                .hasMessageContaining("raise maxTokens");
    }
}
