package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.assistant;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.services.llm.ScriptedService.KEY;
import static dev.inlay.services.llm.ScriptedService.json;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChatCompletionsTests {

    private static final ConversationRequest HI = ConversationRequest.of(user("Hi"));
    private static final ToolCall CALL = new ToolCall("call_1", "time", "");
    private static final ConversationRequest EVERYTHING = ConversationRequest.of(
                    new ConversationMessage(Role.DEVELOPER, List.of("Be", "brief"), null, List.of(), null),
                    new ConversationMessage(Role.USER, List.of("grüß"), "jo", List.of(), null),
                    assistant("", CALL),
                    toolResult(CALL, "noon"))
            .withTools(new ConversationTool("time", "The time", "{}"))
            .withToolChoice("time")
            .withResponseSchema("{\"type\": \"object\", \"default\": null}")
            .withTemperature(0)
            .withMaxTokens(9)
            .withPromptCacheRetention(Duration.ofHours(24))
            .withMetadata(Map.of("model", "other"));

    private final ScriptedService service = new ScriptedService();

    @AfterEach
    void stop() {
        service.close();
    }

    private JsonNode sent(LanguageModel model, ConversationRequest request) {
        result(model.converse(request));
        return service.last().body();
    }

    @Test
    void openai_gets_every_part_of_a_request_but_its_metadata() {
        assertThat(sent(service.model("openai", "model", "gpt-4.1"), EVERYTHING))
                .isEqualTo(json("""
                {"model": "gpt-4.1", "temperature": 0.0, "max_completion_tokens": 9, "prompt_cache_retention": "24h",
                 "messages": [
                   {"role": "system", "content": "Be\\nbrief"},
                   {"role": "user", "content": "grüß", "name": "jo"},
                   {"role": "assistant", "content": "", "tool_calls": [
                     {"id": "call_1", "type": "function", "function": {"name": "time", "arguments": "{}"}}]},
                   {"role": "tool", "content": "noon", "tool_call_id": "call_1"}],
                 "tools": [{"type": "function", "function":
                   {"name": "time", "description": "The time", "parameters": {"type": "object", "properties": {}}}}],
                 "tool_choice": {"type": "function", "function": {"name": "time"}},
                 "response_format": {"type": "json_schema", "json_schema":
                   {"name": "response", "strict": false, "schema": {"type": "object", "default": null}}}}"""));
    }

    @ParameterizedTest
    @CsvSource({
        "openai, /v1/, /v1/chat/completions, gpt-5-nano",
        "ollama, '', /v1/chat/completions, llama3.2:latest",
        "ollama, /v1, /v1/chat/completions, llama3.2:latest",
        "deepseek, '', /chat/completions, deepseek-chat",
        "mistral, '', /v1/chat/completions, open-mistral-7b",
        "huggingface, /v1, /v1/chat/completions, deepseek-ai/DeepSeek-R1-Distill-Qwen-32B"
    })
    void a_plain_request_has_only_the_default_model_and_the_messages(
            String type, String path, String uri, String model) {
        assertThat(sent(service.model(type, "endpoint", service.url() + path), HI))
                .isEqualTo(json(
                        "{\"model\": \"" + model + "\", \"messages\": [{\"role\": \"user\", \"content\": \"Hi\"}]}"));
        assertThat(service.last().uri()).isEqualTo(uri);
        assertThat(service.last().headers().getAll("Authorization")).containsExactly("Bearer " + KEY);
        assertThat(service.last().headers().get("Content-Type")).isEqualTo("application/json");
    }

    @Test
    void azure_gets_the_deployment_and_the_version_in_the_url_and_the_key_in_its_own_header() {
        assertThat(sent(service.model("openai", "apiType", "Azure", "apiVersion", "2025-01-01-preview"), EVERYTHING)
                        .has("max_completion_tokens"))
                .isTrue();
        assertThat(service.last().uri())
                .isEqualTo("/openai/deployments/gpt-4.1-nano/chat/completions?api-version=2025-01-01-preview");
        assertThat(service.last().headers().get("api-key")).isEqualTo(KEY);
        assertThat(service.last().headers().get("Authorization")).isNull();

        LanguageModel old = service.model("openai", "apiType", "azure", "apiVersion", "2024-06-01", "model", "a/b?c");
        assertThat(sent(old, EVERYTHING).has("max_tokens")).isTrue();
        assertThat(service.last().uri()).startsWith("/openai/deployments/a%2Fb%3Fc/");
    }

    @Test
    void mistral_gets_no_field_that_it_refuses_and_call_ids_in_its_form() {
        JsonNode body = sent(service.model("mistral"), EVERYTHING);

        assertThat(body.fieldNames())
                .toIterable()
                .containsOnly(
                        "model", "messages", "tools", "tool_choice", "response_format", "temperature", "max_tokens");
        assertThat(body.at("/messages/1").has("name")).isFalse();
        assertThat(body.at("/messages/2/tool_calls/0/id").asText())
                .matches("[a-z0-9]{9}")
                .isEqualTo(body.at("/messages/3/tool_call_id").asText());
    }

    @Test
    void deepseek_gets_the_schema_in_the_prompt_and_the_limit_of_the_manifest() {
        JsonNode body = sent(service.model("deepseek", "maxTokens", "7"), HI.withResponseSchema("{\"title\":\"t\"}"));

        assertThat(body.get("response_format")).isEqualTo(json("{\"type\": \"json_object\"}"));
        assertThat(body.at("/messages/0/content").asText()).contains("JSON", "{\"title\":\"t\"}");
        assertThat(body.get("max_tokens").asInt()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"openai, max_completion_tokens", "ollama, max_tokens", "mistral, max_tokens", "huggingface, max_tokens"
    })
    void the_limit_of_the_manifest_applies_unless_the_request_has_one(String type, String field) {
        var limited = service.model(type, "maxTokens", "7");

        assertThat(sent(limited, HI).path(field).asInt()).isEqualTo(7);
        assertThat(sent(limited, HI.withMaxTokens(9)).path(field).asInt()).isEqualTo(9);
        for (String invalid : new String[] {"-1", "4k", "99999999999"}) {
            JsonNode body = sent(service.model(type, "maxTokens", invalid), HI);
            assertThat(body.has(field)).as(invalid).isFalse();
        }
    }

    @Test
    void a_strict_schema_is_closed_and_a_word_is_a_tool_choice() {
        JsonNode body = sent(
                service.model("openai"), EVERYTHING.withToolChoice("required").withResponseSchema("""
                {"strict": true, "type": "object", "properties": {"items": {"items": {"type": "object"}}}}"""));

        assertThat(body.get("tool_choice").asText()).isEqualTo("required");
        assertThat(body.at("/response_format/json_schema")).isEqualTo(json("""
                {"name": "response", "strict": true, "schema": {"type": "object", "additionalProperties": false,
                 "properties": {"items": {"items": {"type": "object", "additionalProperties": false}}}}}"""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpt-5-nano", "gpt-6-luna", "o3", "o4-mini"})
    void a_reasoning_model_gets_no_temperature(String model) {
        assertThat(sent(service.model("openai", "model", model), HI.withTemperature(0.7))
                        .has("temperature"))
                .isFalse();
    }

    @Test
    void a_model_that_refuses_the_temperature_0_or_a_long_retention_is_asked_without_them_from_then_on() {
        LanguageModel model = service.model("openai", "model", "mine");
        service.respond(400, "'temperature' does not support 0")
                .respond(400, "prompt_cache_retention is not supported");

        sent(model, EVERYTHING);
        JsonNode body = sent(model, EVERYTHING);

        assertThat(service.requests()).hasSize(4);
        assertThat(body.fieldNames()).toIterable().doesNotContain("temperature", "prompt_cache_retention");
        assertThat(sent(model, HI.withTemperature(1)).get("temperature").asInt())
                .isOne();
    }

    @Test
    void a_rejection_that_only_quotes_the_word_temperature_changes_no_later_request() {
        LanguageModel model = service.model("ollama");
        service.respond(400, "bad tool get_temperature").respond(400, "bad tool get_temperature");

        assertThat(failureOf(model.converse(EVERYTHING))).hasMessageContaining("bad tool");
        assertThat(sent(model, EVERYTHING).has("temperature")).isTrue();
    }

    @Test
    void a_response_gives_its_calls_and_usage() {
        service.respond(200, """
                {"choices": [{"finish_reason": "stop", "message": {"content": null, "tool_calls": [
                   {"id": "a", "type": "function", "function": {"name": "time", "arguments": "{\\"x\\": 1}"}},
                   {"function": {"name": "date", "arguments": {"y": 2}}}]}}],
                 "usage": {"prompt_tokens": 9, "completion_tokens": 7, "prompt_tokens_details": {"cached_tokens": 5},
                   "completion_tokens_details": {"reasoning_tokens": 3}}}""");

        assertThat(result(service.model("openai").converse(HI)))
                .isEqualTo(new ConversationResponse(
                        assistant("", new ToolCall("a", "time", "{\"x\": 1}"), new ToolCall("", "date", "{\"y\":2}")),
                        "tool_calls",
                        "gpt-5-nano",
                        new TokenUsage(9, 7, 5, 3)));
    }

    @Test
    void the_variants_of_compatible_servers_and_refusals_are_understood() {
        LanguageModel model = service.model("mistral", "model", "m");
        service.respond(200, """
                {"choices": [{"finish_reason": "model_length", "message": {"tool_calls": null, "content": [
                   {"type": "thinking", "thinking": []}, {"type": "text", "text": "Yes"}]}}],
                 "usage": {"prompt_tokens": 9, "prompt_cache_hit_tokens": 4, "prompt_tokens_details": null}}""")
                .respond(200, "{\"choices\": [{\"message\": {\"refusal\": \"No\"}}], \"usage\": null}");

        assertThat(result(model.converse(HI)))
                .isEqualTo(new ConversationResponse(assistant("Yes"), "length", "m", new TokenUsage(9, 0, 4, 0)));
        assertThat(result(model.converse(HI)))
                .isEqualTo(new ConversationResponse(assistant("No"), "content_filter", "m", null));
    }

    @Test
    void the_name_of_a_schema_leaves_the_schema() {
        JsonNode body = sent(service.model("openai"), HI.withResponseSchema("{\"name\": \"Summary\"}"));

        assertThat(body.at("/response_format/json_schema"))
                .isEqualTo(json("{\"name\": \"Summary\", \"strict\": false, \"schema\": {}}"));
    }

    @Test
    void mistral_gets_neither_instructions_after_an_answer_nor_a_user_after_a_tool() {
        ConversationRequest request =
                EVERYTHING.followedBy(new ConversationMessage(Role.DEVELOPER, List.of("Go on"), null, List.of(), null));

        assertThat(sent(service.model("mistral"), request).get("messages").findValuesAsText("role"))
                .containsExactly("system", "user", "assistant", "tool", "assistant", "user");
    }

    @Test
    void ollama_gets_only_the_tools_that_the_choice_allows() {
        LanguageModel model = service.model("ollama");
        ConversationRequest request =
                HI.withTools(new ConversationTool("time", "", "{}"), new ConversationTool("date", "", "{}"));

        assertThat(sent(model, request.withToolChoice("none")).has("tools")).isFalse();
        assertThat(sent(model, request.withToolChoice("date")).get("tools").findValuesAsText("name"))
                .containsExactly("date");
    }

    @Test
    void deepseek_does_not_think_when_it_has_tools() {
        assertThat(sent(service.model("deepseek"), EVERYTHING).get("thinking"))
                .isEqualTo(json("{\"type\": \"disabled\"}"));
    }

    @Test
    void extra_parameters_are_sent_and_a_model_that_does_not_reason_gets_its_temperature() {
        LanguageModel model = service.model(
                "openai",
                "model",
                "gpt-6-luna",
                "extraParameters",
                "{\"reasoning_effort\": \"none\", \"stop\": [\"x\"]}");

        assertThat(sent(model, HI.withTemperature(0.5))).isEqualTo(json("""
                {"model": "gpt-6-luna", "reasoning_effort": "none", "stop": ["x"], "temperature": 0.5,
                 "messages": [{"role": "user", "content": "Hi"}]}"""));
    }
}
