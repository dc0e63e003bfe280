package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.assistant;
import static dev.inlay.conversation.ConversationMessage.system;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.services.llm.ScriptedService.KEY;
import static dev.inlay.services.llm.ScriptedService.json;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagesTests {

    private static final ConversationRequest HI = ConversationRequest.of(user("Hi"));
    private static final ConversationTool TIME = new ConversationTool("time", "The time", "{}");
    private static final String SCHEMA = "{\"type\": \"object\", \"properties\": {\"a\": {}}, \"required\": [\"a\"]}";

    private final ScriptedService service = new ScriptedService();
    private final LanguageModel model = service.model("anthropic", "model", "m");

    @AfterEach
    void stop() {
        service.close();
    }

    private JsonNode sent(ConversationRequest request) {
        result(model.converse(request));
        return service.last().body();
    }

    @ParameterizedTest
    @CsvSource({"'', /v1/messages", "/v1/, /v1/messages", "/anthropic, /anthropic/v1/messages", "/gate, /gate/messages"
    })
    void a_plain_request_has_the_defaults_of_dapr(String path, String uri) {
        result(service.model("anthropic", "endpoint", service.url() + path, "apiType", "foundry")
                .converse(HI));

        assertThat(service.last().uri()).isEqualTo(uri);
        assertThat(service.last().headers().getAll("x-api-key")).containsExactly(KEY);
        assertThat(service.last().headers().get("anthropic-version")).isEqualTo("2023-06-01");
        assertThat(service.last().body()).isEqualTo(json("""
                {"model": "claude-sonnet-4-20250514", "max_tokens": 2048,
                 "messages": [{"role": "user", "content": [{"type": "text", "text": "Hi"}]}]}"""));
    }

    @Test
    void instructions_stand_apart_results_share_a_turn_and_both_ends_are_cached() {
        ToolCall first = new ToolCall("a", "time", "{\"zone\": {\"name\": null}}");
        ToolCall second = new ToolCall("b", "time", "");

        assertThat(sent(ConversationRequest.of(
                                system("Be brief"),
                                user("grüß"),
                                assistant(" ", first, second),
                                toolResult(first, "noon"),
                                toolResult(second, "night"))
                        .withTools(TIME)
                        .withToolChoice("time")
                        .withTemperature(0.5)
                        .withMaxTokens(64_000)
                        .withPromptCacheRetention(Duration.ofHours(24))))
                .isEqualTo(json("""
                {"model": "m", "max_tokens": 64000, "temperature": 0.5,
                 "system": [{"type": "text", "text": "Be brief", "cache_control": {"type": "ephemeral", "ttl": "1h"}}],
                 "messages": [
                   {"role": "user", "content": [{"type": "text", "text": "grüß"}]},
                   {"role": "assistant", "content": [
                     {"type": "tool_use", "id": "a", "name": "time", "input": {"zone": {"name": null}}},
                     {"type": "tool_use", "id": "b", "name": "time", "input": {}}]},
                   {"role": "user", "content": [
                     {"type": "tool_result", "tool_use_id": "a", "content": "noon"},
                     {"type": "tool_result", "tool_use_id": "b", "content": "night",
                      "cache_control": {"type": "ephemeral", "ttl": "1h"}}]}],
                 "tools": [{"name": "time", "description": "The time", "input_schema": {"type": "object", "properties": {}}}],
                 "tool_choice": {"type": "tool", "name": "time"}}"""));
    }

    @Test
    void instructions_alone_become_the_turn_of_the_user() {
        assertThat(sent(ConversationRequest.of(system("Hi")).withPromptCacheRetention(Duration.ofMinutes(5)))
                        .get("messages"))
                .isEqualTo(json("""
                [{"role": "user", "content": [{"type": "text", "text": "Hi", "cache_control": {"type": "ephemeral"}}]}]"""));
    }

    @Test
    void what_cannot_be_translated_is_rejected_without_a_request() {
        assertThat(failureOf(model.converse(HI.followedBy(assistant("", new ToolCall("a", "time", "zone"))))))
                .isInstanceOf(RejectedPromptException.class)
                .hasMessageContainingAll("arguments of the call of time", "expected: a JSON object");
        assertThat(failureOf(model.converse(ConversationRequest.of(user(" ")))))
                .isInstanceOf(RejectedPromptException.class);
        assertThat(service.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"auto, auto, any, 2", "none, none, tool, 2", "required, any, any, 1", "time, tool, tool, 1"})
    void a_tool_choice_is_kept_also_with_a_schema(String choice, String type, String withSchema, int tools) {
        ConversationRequest request = HI.withTools(TIME).withToolChoice(choice);

        assertThat(sent(request).at("/tool_choice/type").asText()).isEqualTo(type);
        JsonNode body = sent(request.withResponseSchema(SCHEMA));
        assertThat(body.at("/tool_choice/type").asText()).isEqualTo(withSchema);
        assertThat(body.get("tools")).hasSize(tools);
    }

    @Test
    void structured_output_comes_through_a_tool_that_the_caller_does_not_see() {
        String response = """
                {"stop_reason": "tool_use", "content": [{"type": "text", "text": "Well"},
                 {"type": "tool_use", "id": "a", "name": "%s", "input": %s}]}""";
        service.respond(200, response.formatted("response", "{\"a\": 1}"))
                .respond(200, response.formatted("response2", "{\"value\": [1]}"));

        assertThat(result(model.converse(HI.withResponseSchema(SCHEMA))))
                .isEqualTo(new ConversationResponse(assistant("{\"a\":1}"), "stop", "m", null));
        assertThat(service.last().body().at("/tools/0/input_schema")).isEqualTo(json(SCHEMA));
        assertThat(result(model.converse(HI.withTools(new ConversationTool("response", "", "{}"))
                                .withResponseSchema("{\"type\": \"array\"}")))
                        .text())
                .isEqualTo("[1]");
    }

    @Test
    void a_model_that_refuses_a_forced_tool_and_the_temperature_0_gets_an_output_format() {
        service.respond(400, "`temperature` is deprecated").respond(400, "tool_choice: type tool is not supported");

        JsonNode body = sent(HI.withResponseSchema(SCHEMA).withTemperature(0));

        assertThat(body.fieldNames()).toIterable().containsOnly("model", "max_tokens", "messages", "output_config");
        assertThat(body.at("/output_config/format")).isEqualTo(json("""
                {"type": "json_schema", "schema":
                  {"type": "object", "properties": {"a": {}}, "required": ["a"], "additionalProperties": false}}"""));
    }

    @Test
    void a_response_gives_its_calls_and_counts_cached_tokens_into_the_prompt() {
        service.respond(200, """
                {"stop_reason": "tool_use", "content": [{"type": "thinking", "thinking": "Hm"}, {"type": "text", "text": "Wait"},
                   {"type": "tool_use", "id": "a", "name": "time", "input": {"zone": 1}}],
                 "usage": {"input_tokens": 1, "cache_creation_input_tokens": 20, "cache_read_input_tokens": 300,
                   "output_tokens": 7, "output_tokens_details": {"thinking_tokens": 2}}}""");

        assertThat(result(model.converse(HI)))
                .isEqualTo(new ConversationResponse(
                        assistant("Wait", new ToolCall("a", "time", "{\"zone\":1}")),
                        "tool_calls",
                        "m",
                        new TokenUsage(321, 7, 300, 2)));
    }

    @ParameterizedTest
    @CsvSource({"end_turn, stop", "max_tokens, length", "refusal, content_filter", "pause_turn, pause_turn"})
    void stop_reasons_are_in_the_words_of_openai(String reason, String word) {
        service.respond(200, "{\"content\": [], \"stop_reason\": \"" + reason + "\"}");

        assertThat(result(model.converse(HI)).finishReason()).isEqualTo(word);
    }

    @Test
    void an_instruction_of_the_developer_after_an_answer_is_a_turn_of_the_user() {
        result(service.model("anthropic")
                .converse(ConversationRequest.of(
                        ConversationMessage.user("Hi"),
                        ConversationMessage.assistant("Hello"),
                        new ConversationMessage(
                                ConversationMessage.Role.DEVELOPER, List.of("Go on"), null, List.of(), null))));

        assertThat(service.last().body().get("messages").findValuesAsText("role"))
                .containsExactly("user", "assistant", "user");
    }

    @Test
    void an_output_format_describes_the_keywords_that_it_would_refuse_and_keeps_extra_parameters() {
        service.respond(400, "tool_choice: type tool is not supported");

        result(service.model("anthropic", "extraParameters", "{\"output_config\": {\"effort\": \"low\"}, \"top_k\": 3}")
                .converse(HI.withResponseSchema("""
                {"$schema": "any", "type": "object", "properties": {
                  "minimum": {"type": "integer", "description": "Stars", "minimum": 1, "maximum": 5},
                  "size": {"type": "integer", "oneOf": [{"const": 1}]},
                  "tags": {"type": "array", "minItems": 2, "items": {"oneOf": [
                    {"type": "string", "format": "uuid", "pattern": "^a"},
                    {"type": "string", "format": "binary", "pattern": "(?!a)"}]}}}}""")));

        assertThat(service.last().body().get("top_k").asInt()).isEqualTo(3);
        assertThat(service.last().body().get("output_config")).isEqualTo(json("""
                {"effort": "low", "format": {"type": "json_schema", "schema":
                  {"type": "object", "additionalProperties": false, "properties": {
                    "minimum": {"type": "integer", "description": "Stars\\nAlso: {\\"minimum\\":1,\\"maximum\\":5}"},
                    "size": {"type": "integer", "description": "Also: {\\"oneOf\\":[{\\"const\\":1}]}"},
                    "tags": {"type": "array", "description": "Also: {\\"minItems\\":2}", "items": {"anyOf": [
                      {"type": "string", "format": "uuid", "pattern": "^a"},
                      {"type": "string", "description": "Also: {\\"format\\":\\"binary\\",\\"pattern\\":\\"(?!a)\\"}"}]}}}}}}"""));
    }
}
