package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.assistant;
import static dev.inlay.conversation.ConversationMessage.system;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.services.llm.ScriptedService.json;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResponsesApiTests {

    private static final String REFERRAL = "Function tools with reasoning_effort are not supported for gpt-6-sol in"
            + " /v1/chat/completions. To use function tools, use /v1/responses or set reasoning_effort to 'none'.";
    private static final String EMPTY = "{\"status\": \"completed\", \"output\": []}";

    private static final ConversationRequest HI = ConversationRequest.of(user("Hi"));
    private static final ConversationTool TIME = new ConversationTool("time", "The time", "{}");

    private final ScriptedService service = new ScriptedService();

    @AfterEach
    void stop() {
        service.close();
    }

    @Test
    void a_model_that_refers_to_the_responses_api_gets_its_requests_with_tools_there() {
        LanguageModel model = service.model("openai", "model", "gpt-6-sol");
        service.respond(400, REFERRAL).respond(200, EMPTY).respond(200, EMPTY);

        result(model.converse(HI.withTools(TIME)));
        result(model.converse(HI.withTools(TIME)));
        result(model.converse(HI));

        assertThat(service.requests())
                .extracting(ScriptedService.Request::uri)
                .containsExactly("/chat/completions", "/responses", "/responses", "/chat/completions");
    }

    @Test
    void every_part_of_a_request_is_translated_and_the_conversation_is_not_stored() {
        ToolCall call = new ToolCall("call_1", "time", "");
        LanguageModel model = service.model("openai", "model", "gpt-6-sol", "extraParameters", """
                {"reasoning_effort": "low", "verbosity": "high", "service_tier": "flex"}""");
        service.respond(400, REFERRAL).respond(200, EMPTY);

        result(model.converse(
                ConversationRequest.of(system("Be brief"), user("grüß"), assistant("", call), toolResult(call, "noon"))
                        .withTools(TIME)
                        .withToolChoice("time")
                        .withResponseSchema("{\"type\": \"object\"}")
                        .withTemperature(0.7)
                        .withMaxTokens(99)
                        .withPromptCacheRetention(Duration.ofHours(24))));

        assertThat(service.last().headers().get("Authorization")).isEqualTo("Bearer " + ScriptedService.KEY);
        assertThat(service.last().body()).isEqualTo(json("""
                {"model": "gpt-6-sol", "store": false, "max_output_tokens": 99, "prompt_cache_retention": "24h",
                 "service_tier": "flex", "reasoning": {"effort": "low"},
                 "input": [
                   {"role": "system", "content": "Be brief"},
                   {"role": "user", "content": "grüß"},
                   {"type": "function_call", "call_id": "call_1", "name": "time", "arguments": "{}"},
                   {"type": "function_call_output", "call_id": "call_1", "output": "noon"}],
                 "tools": [{"type": "function", "name": "time", "description": "The time", "strict": false,
                   "parameters": {"type": "object", "properties": {}}}],
                 "tool_choice": {"type": "function", "name": "time"},
                 "text": {"verbosity": "high", "format":
                   {"type": "json_schema", "name": "response", "strict": false, "schema": {"type": "object"}}}}"""));
    }

    @Test
    void earlier_messages_of_the_model_have_their_phase() {
        ToolCall call = new ToolCall("call_1", "time", "");
        service.respond(400, REFERRAL).respond(200, EMPTY);

        result(service.model("openai")
                .converse(ConversationRequest.of(
                                user("Time?"),
                                assistant("I will look", call),
                                toolResult(call, "noon"),
                                assistant("Noon"),
                                user("Thanks"))
                        .withTools(TIME)));

        assertThat(service.last().body().findValuesAsText("phase")).containsExactly("commentary", "final_answer");
    }

    @Test
    void azure_has_one_path_for_all_deployments() {
        LanguageModel model =
                service.model("openai", "apiType", "azure", "apiVersion", "2025-04-01-preview", "model", "mine");
        service.respond(400, REFERRAL).respond(200, EMPTY);

        result(model.converse(HI.withTools(TIME)));

        assertThat(service.last().uri()).isEqualTo("/openai/responses?api-version=2025-04-01-preview");
        assertThat(service.last().body().get("model").asText()).isEqualTo("mine");
        assertThat(service.last().headers().get("api-key")).isEqualTo(ScriptedService.KEY);
    }

    @Test
    void a_response_gives_its_text_calls_and_usage_but_no_thoughts() {
        service.respond(400, REFERRAL).respond(200, """
                {"status": "completed", "output": [
                   {"type": "reasoning", "content": [{"type": "reasoning_text", "text": "Hm"}]},
                   {"type": "message", "phase": "commentary", "content": [{"type": "output_text", "text": "Well"}]},
                   {"type": "message", "content": [{"type": "output_text", "text": "Wait"}]},
                   {"type": "function_call", "id": "fc_1", "call_id": "a", "name": "time", "arguments": "{}"}],
                 "usage": {"input_tokens": 9, "output_tokens": 7, "input_tokens_details": {"cached_tokens": 5},
                   "output_tokens_details": {"reasoning_tokens": 3}}}""");

        assertThat(result(service.model("openai", "model", "m").converse(HI.withTools(TIME))))
                .isEqualTo(new ConversationResponse(
                        assistant("Wait", new ToolCall("a", "time", "{}")),
                        "tool_calls",
                        "m",
                        new TokenUsage(9, 7, 5, 3)));
    }

    @Test
    void an_incomplete_response_says_so_and_a_failed_one_is_an_error() {
        LanguageModel model = service.model("openai");
        String incomplete = """
                {"status": "incomplete", "incomplete_details": {"reason": "max_output_tokens"}, "output": [%s]}""";
        String failed = """
                {"status": "failed", "error": {"code": "%s"}, "output": []}""";
        service.respond(400, REFERRAL)
                .respond(200, incomplete.formatted(""))
                .respond(200, incomplete.formatted("{\"type\": \"function_call\", \"name\": \"time\"}"))
                .respond(200, """
                        {"status": "completed", "output": [{"type": "function_call", "status": "incomplete", "name": "time"}]}""")
                .respond(200, failed.formatted("server_error"))
                .respond(200, failed.formatted("the prompt is Hi"));

        assertThat(result(model.converse(HI)).finishReason()).isEqualTo("length");
        assertThat(failureOf(model.converse(HI))).hasMessageContaining("raise maxTokens");
        assertThat(failureOf(model.converse(HI))).hasMessageContaining("raise maxTokens");
        assertThat(failureOf(model.converse(HI)))
                .hasMessageEndingWith("has broken off the answer, with the reason server_error");
        assertThat(failureOf(model.converse(HI)))
                .hasMessageEndingWith("has broken off the answer, with the reason error");
    }
}
