package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.assistant;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.services.llm.ScriptedService.KEY;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.ToolCall;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class ModelSettingsTests {

    private static final String PROMPT = "confidential";

    private static LanguageModel create(String type, Map<String, String> fields) {
        Map<String, String> metadata = new HashMap<>(Map.of("key", KEY));
        metadata.putAll(fields);
        return TestManifest.of("conversation." + type).with(metadata).create(LanguageModel.class);
    }

    /** The components are not even initialised. */
    @ParameterizedTest
    @CsvSource({
        "openai, api.openai.com:443",
        "ollama, localhost:11434",
        "deepseek, api.deepseek.com:443",
        "mistral, api.mistral.ai:443",
        "huggingface, router.huggingface.co:443",
        "anthropic, api.anthropic.com:443"
    })
    void each_type_has_its_own_service_by_default(String type, String address) {
        assertThat(create(type, Map.of()).address()).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource({
        "openai, apiType, azure, endpoint and apiVersion",
        "openai, apiType, azur, expected: openai or azure",
        "openai, key, two secrets, without spaces",
        "ollama, endpoint, 127.0.0.1:1, expected: http://",
        "mistral, endpoint, http://me:secret@127.0.0.1, without a user",
        "deepseek, maxTokens, -1, expected: 1 or more",
        "openai, extraParameters, {secret, not a JSON object",
        "mistral, extraParameters, {\"stream\": true}, that Inlay sets",
        "anthropic, extraParameters, [], not a JSON object",
        "anthropic, extraParameters, {\"system\": \"secret\"}, that Inlay sets",
        "anthropic, apiType, foundry, needs the field endpoint",
        "anthropic, apiType, bedrock, expected: anthropic or foundry"
    })
    void a_wrong_field_is_refused_with_its_cure(String type, String field, String value, String message) {
        assertThatThrownBy(() -> create(type, Map.of(field, value)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({"openai, 404, model_not_found", "deepseek, 400, Model Not Exist", "anthropic, 404, not_found_error"})
    void the_rejection_of_a_retired_default_model_names_the_field(String type, int status, String reason) {
        try (ScriptedService service = new ScriptedService()) {
            ConversationRequest request = ConversationRequest.of(user("Hi"));
            service.respond(status, reason).respond(status, reason).respond(400, "too long for this model");

            assertThat(failureOf(service.model(type).converse(request)))
                    .hasMessageContainingAll(reason, "retired the default model", "set the field model");
            assertThat(failureOf(service.model(type, "model", "mine").converse(request)))
                    .hasMessageNotContaining("retired");
            assertThat(failureOf(service.model(type).converse(request))).hasMessageNotContaining("retired");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"openai", "anthropic"})
    void a_property_that_must_be_null_keeps_that_rule(String type) {
        try (ScriptedService service = new ScriptedService()) {
            ConversationTool tool = new ConversationTool("clear", "", """
                    {"properties": {"value": {"const": null}, "name": {"type": "string", "const": null}}}""");

            await(service.model(type)
                    .converse(ConversationRequest.of(user("Hi")).withTools(tool)));

            JsonNode properties = service.last().body().findValue("properties");
            assertThat(properties.get("value")).isEqualTo(ScriptedService.json("{\"enum\": [null]}"));
            assertThat(properties.get("name").has("enum")).isFalse();
        }
    }

    @Test
    void a_model_does_not_think_where_it_would_need_its_earlier_thoughts_or_must_call_a_tool() {
        try (ScriptedService service = new ScriptedService()) {
            ToolCall call = new ToolCall("a", "time", "{}");
            ConversationRequest first =
                    ConversationRequest.of(user("Time?")).withTools(new ConversationTool("time", "", "{}"));
            ConversationRequest last =
                    ConversationRequest.of(user("Time?"), assistant("", call), toolResult(call, "noon"));
            LanguageModel claude =
                    service.model("anthropic", "extraParameters", "{\"thinking\": {\"type\": \"enabled\"}}");

            Stream.of(first, first.withToolChoice("required"), last)
                    .forEach(request -> await(claude.converse(request)));
            await(service.model("deepseek").converse(last));

            assertThat(service.requests())
                    .extracting(request -> request.body().at("/thinking/type").asText())
                    .containsExactly("enabled", "", "", "disabled");
        }
    }

    @Test
    void the_environment_selects_models_but_gives_no_key_and_puts_no_prompt_into_a_log(@TempDir Path folder) {
        try (ScriptedService service = new ScriptedService()) {
            Map<String, String> environment = new HashMap<>(Map.of(
                    "OPENAI_BASE_URL", service.url() + "/base",
                    "OPENAI_ORGANIZATION", "org",
                    "OPENAI_MODEL", "first",
                    "OLLAMA_MODEL", "second",
                    "ANTHROPIC_MODEL", "third",
                    "OPENAI_LOG", "debug",
                    "ANTHROPIC_LOG", "debug"));
            Stream.of("OPENAI_API_KEY", "ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN")
                    .forEach(name -> environment.put(name, "stranger"));
            service.respond(500, PROMPT, "Retry-After", "0");

            try (ChildProcess child = ChildProcess.start(
                    ChildProcess.javaCommand(List.of("-XX:TieredStopAtLevel=1"), Talker.class, service.url()),
                    environment,
                    folder.resolve("log"))) {
                child.handle().onExit().orTimeout(2, TimeUnit.MINUTES).join();

                assertThat(String.join("\n", child.lines()))
                        .contains("DEBUG", "3 answers", "OPENAI_MODEL replaces the configured model unused with first")
                        .doesNotContain("ANTHROPIC_MODEL replaces")
                        .doesNotContain(PROMPT, KEY);
            }
            assertThat(service.requests())
                    .extracting(request ->
                            request.uri() + " " + request.body().get("model").asText() + " "
                                    + request.headers().get("OpenAI-Organization"))
                    .containsExactly(
                            "/base/chat/completions first org",
                            "/base/chat/completions first org",
                            "/v1/chat/completions second null",
                            "/v1/messages third null");
            assertThat(service.requests())
                    .flatMap(request -> request.headers().entries())
                    .noneMatch(header -> header.toString().contains("stranger"));
        }
    }

    static final class Talker {

        public static void main(String[] arguments) {
            ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.TRACE);
            List<LanguageModel> models = List.of(
                    create("openai", Map.of("model", "unused")),
                    create("ollama", Map.of("endpoint", arguments[0], "key", "")),
                    create("anthropic", Map.of("endpoint", arguments[0])));
            for (LanguageModel model : models) {
                // Whatever becomes of the variable, no request goes to a real service.
                assertThat(model.address()).startsWith("127.0.0.1:");
                await(model.init());
                result(model.converse(ConversationRequest.of(user(PROMPT))));
                await(model.close());
            }
            System.out.println(models.size() + " answers");
        }
    }
}
