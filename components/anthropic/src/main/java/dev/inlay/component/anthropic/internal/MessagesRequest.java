package dev.inlay.component.anthropic.internal;

import com.anthropic.core.JsonValue;
import com.anthropic.models.messages.CacheControlEphemeral;
import com.anthropic.models.messages.MessageCreateParams;
import com.anthropic.models.messages.Tool;
import com.anthropic.models.messages.ToolChoiceAny;
import com.anthropic.models.messages.ToolChoiceAuto;
import com.anthropic.models.messages.ToolChoiceNone;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.internal.conversation.JsonObjects;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates a request into the Messages API. */
final class MessagesRequest {

    private static final String TEMPERATURE = "temperature";
    private static final String TOOL_CHOICE = "tool_choice";
    private static final String OUTPUT_CONFIG = "output_config";

    /** Anthropic caches for five minutes or for an hour. */
    private static final Duration LONG_RETENTION = Duration.ofMinutes(30);

    private final ConversationRequest request;
    private final Set<String> omitted;
    private final @Nullable Map<String, Object> schema;
    private final @Nullable AnswerTool answerTool;

    MessagesRequest(ConversationRequest request, Set<String> omitted) {
        this.request = request;
        this.omitted = omitted;
        String text = responseSchema(request);
        this.schema = text == null ? null : JsonObjects.schema(text, "the response schema");
        if (schema != null) {
            // An option for OpenAI, and no keyword of a schema.
            schema.remove("strict");
        }
        this.answerTool =
                schema == null || omitted.contains(TOOL_CHOICE) ? null : AnswerTool.of(schema, request.tools());
    }

    static Set<String> optionalParameters(ConversationRequest request) {
        Set<String> optional = new HashSet<>();
        // Dapr's SDKs send 0 if the program has set no temperature.
        if (Objects.equals(request.temperature(), 0.0)) {
            optional.add(TEMPERATURE);
        }
        // A model that cannot be forced to call the answer tool gets an output format.
        if (responseSchema(request) != null) {
            optional.add(TOOL_CHOICE);
        }
        return optional;
    }

    /** Null also if the model has to call a tool, and so cannot answer. */
    private static @Nullable String responseSchema(ConversationRequest request) {
        return forcesCall(request) ? null : request.responseSchema();
    }

    private static boolean forcesCall(ConversationRequest request) {
        String choice = request.toolChoice();
        return choice != null
                && !choice.matches("auto|none")
                && !request.tools().isEmpty();
    }

    @Nullable AnswerTool answerTool() {
        return answerTool;
    }

    MessageCreateParams params(MessagesSettings settings) {
        MessageCreateParams.Builder params = MessageCreateParams.builder()
                .model(settings.model())
                .additionalBodyProperties(SdkJson.values(extraParameters(settings)))
                .maxTokens(Objects.requireNonNullElse(request.maxTokens(), settings.maxTokens())
                        .longValue());
        Turns turns = new Turns(request.messages());
        Duration retention = request.promptCacheRetention();
        if (retention != null && !retention.isZero()) {
            CacheControlEphemeral.Builder control = CacheControlEphemeral.builder();
            if (retention.compareTo(LONG_RETENTION) > 0) {
                control.ttl(CacheControlEphemeral.Ttl.TTL_1H);
            }
            turns.cache(control.build());
        }
        turns.addTo(params);
        if (request.temperature() != null && !omitted.contains(TEMPERATURE)) {
            // The SDK has dropped the parameter, which only older models know.
            params.putAdditionalBodyProperty(TEMPERATURE, JsonValue.from(request.temperature()));
        }
        addTools(params);
        if (schema != null && answerTool == null) {
            Map<String, Object> config = JsonObjects.with(
                    settings.extraParameters().get(OUTPUT_CONFIG),
                    "format",
                    Map.of("type", "json_schema", "schema", OutputSchema.of(schema)));
            params.putAdditionalBodyProperty(OUTPUT_CONFIG, JsonValue.from(config));
        }
        return params.build();
    }

    /** A model that thinks cannot be forced to call a tool, and demands its thoughts back with the results, for which messages have no place. */
    private Map<String, Object> extraParameters(MessagesSettings settings) {
        Map<String, Object> parameters = new LinkedHashMap<>(settings.extraParameters());
        if (forcesCall(request)
                || request.messages().stream()
                        .anyMatch(message -> !message.toolCalls().isEmpty())) {
            parameters.computeIfPresent(
                    "thinking",
                    (name, mode) ->
                            mode instanceof Map<?, ?> given && "disabled".equals(given.get("type")) ? mode : null);
        }
        return parameters;
    }

    private void addTools(MessageCreateParams.Builder params) {
        request.tools()
                .forEach(tool -> params.addTool(tool(tool.name(), tool.description(), JsonObjects.parameters(tool))));
        String choice = request.tools().isEmpty() ? null : request.toolChoice();
        if (answerTool != null) {
            params.addTool(tool(answerTool.name(), "Gives the final answer to the user.", answerTool.schema()));
            choice = request.tools().isEmpty() || "none".equals(choice) ? answerTool.name() : "required";
        }
        if (choice == null) {
            return;
        }
        switch (choice) {
            case "auto" -> params.toolChoice(ToolChoiceAuto.builder().build());
            case "none" -> params.toolChoice(ToolChoiceNone.builder().build());
            case "required" -> params.toolChoice(ToolChoiceAny.builder().build());
            default -> params.toolToolChoice(choice);
        }
    }

    private static Tool tool(String name, String description, Map<String, Object> schema) {
        Map<String, JsonValue> keywords = SdkJson.values(schema);
        // The SDK writes it.
        keywords.remove("type");
        Tool.Builder tool = Tool.builder()
                .name(name)
                .inputSchema(Tool.InputSchema.builder()
                        .additionalProperties(keywords)
                        .build());
        return (description.isEmpty() ? tool : tool.description(description)).build();
    }
}
