package dev.inlay.component.openai.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.openai.core.JsonValue;
import com.openai.models.FunctionDefinition;
import com.openai.models.FunctionParameters;
import com.openai.models.ResponseFormatJsonObject;
import com.openai.models.ResponseFormatJsonSchema;
import com.openai.models.ResponseFormatJsonSchema.JsonSchema;
import com.openai.models.chat.completions.ChatCompletionAssistantMessageParam;
import com.openai.models.chat.completions.ChatCompletionCreateParams;
import com.openai.models.chat.completions.ChatCompletionFunctionTool;
import com.openai.models.chat.completions.ChatCompletionMessageFunctionToolCall;
import com.openai.models.chat.completions.ChatCompletionNamedToolChoice;
import com.openai.models.chat.completions.ChatCompletionToolChoiceOption;
import com.openai.models.chat.completions.ChatCompletionToolMessageParam;
import com.openai.models.chat.completions.ChatCompletionUserMessageParam;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.JsonObjects;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Translates a request into the part of the Chat Completions API that its service knows. */
final class ChatRequest {

    static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

    private static final Pattern MISTRAL_CALL_ID = Pattern.compile("\\p{Alnum}{9}");

    private final ChatSettings settings;
    private final ConversationRequest request;

    ChatRequest(ChatSettings settings, ConversationRequest request) {
        this.settings = settings;
        this.request = request;
    }

    @SuppressWarnings("deprecation") // Most other services know only max_tokens.
    ChatCompletionCreateParams without(Set<String> omitted) {
        ChatCompletionCreateParams.Builder chat = ChatCompletionCreateParams.builder()
                .model(settings.model())
                .additionalBodyProperties(SdkJson.values(settings.extraParameters()));
        addSchema(chat);
        addMessages(chat);
        addTools(chat);
        GenerationOptions options = new GenerationOptions(settings, request);
        Optional.ofNullable(options.temperature(omitted)).ifPresent(chat::temperature);
        Integer maxTokens = options.maxTokens();
        if (maxTokens != null && settings.knowsMaxCompletionTokens()) {
            chat.maxCompletionTokens(maxTokens.longValue());
        } else if (maxTokens != null) {
            chat.maxTokens(maxTokens.longValue());
        }
        String retention = options.retention(omitted);
        if (retention != null) {
            chat.putAdditionalBodyProperty(GenerationOptions.RETENTION, JsonValue.from(retention));
        }
        return chat.build();
    }

    private void addMessages(ChatCompletionCreateParams.Builder chat) {
        boolean hasUser = request.messages().stream().anyMatch(message -> message.role() == Role.USER);
        boolean hasAnswer = false;
        Role previous = null;
        for (ConversationMessage message : request.messages()) {
            // Only OpenAI knows the role developer, and it takes system for the same. Some services need a user, and
            // refuse instructions after an answer.
            Role role = message.role() == Role.DEVELOPER && (hasAnswer || !hasUser) ? Role.USER : message.role();
            if (settings.provider() == Provider.MISTRAL && previous == Role.TOOL && role == Role.USER) {
                // Mistral refuses a user's message directly after the result of a tool.
                chat.addMessage(assistant(ConversationMessage.assistant("OK.")));
            }
            hasAnswer |= role == Role.ASSISTANT;
            previous = role;
            switch (role) {
                case SYSTEM, DEVELOPER -> chat.addSystemMessage(message.text());
                case USER -> chat.addMessage(user(message));
                case ASSISTANT -> chat.addMessage(assistant(message));
                case TOOL ->
                    chat.addMessage(ChatCompletionToolMessageParam.builder()
                            .toolCallId(callId(Objects.requireNonNullElse(message.toolCallId(), "")))
                            .content(message.text())
                            .build());
            }
        }
    }

    private ChatCompletionUserMessageParam user(ConversationMessage message) {
        ChatCompletionUserMessageParam.Builder user =
                ChatCompletionUserMessageParam.builder().content(message.text());
        participant(message).ifPresent(user::name);
        return user.build();
    }

    private ChatCompletionAssistantMessageParam assistant(ConversationMessage message) {
        ChatCompletionAssistantMessageParam.Builder assistant =
                ChatCompletionAssistantMessageParam.builder().content(message.text());
        participant(message).ifPresent(assistant::name);
        for (ToolCall call : message.toolCalls()) {
            assistant.addToolCall(ChatCompletionMessageFunctionToolCall.builder()
                    .id(callId(call.id()))
                    .function(ChatCompletionMessageFunctionToolCall.Function.builder()
                            .name(call.name())
                            .arguments(call.arguments().isBlank() ? "{}" : call.arguments())
                            .build())
                    .build());
        }
        return assistant.build();
    }

    /** Dapr sends no names, so programs have some that a service would refuse. Mistral refuses all. */
    private Optional<String> participant(ConversationMessage message) {
        return Optional.ofNullable(message.name())
                .filter(name ->
                        settings.provider().isOpenAi() && NAME.matcher(name).matches());
    }

    private String callId(String id) {
        if (settings.provider() != Provider.MISTRAL
                || MISTRAL_CALL_ID.matcher(id).matches()) {
            return id;
        }
        return UUID.nameUUIDFromBytes(id.getBytes(UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 9);
    }

    private void addTools(ChatCompletionCreateParams.Builder chat) {
        List<ConversationTool> tools = offeredTools();
        for (ConversationTool tool : tools) {
            chat.addTool(ChatCompletionFunctionTool.builder()
                    .function(FunctionDefinition.builder()
                            .name(tool.name())
                            .description(tool.description())
                            .parameters(FunctionParameters.builder()
                                    .additionalProperties(SdkJson.values(JsonObjects.parameters(tool)))
                                    .build())
                            .build())
                    .build());
        }
        if (settings.provider() == Provider.DEEPSEEK
                && (!tools.isEmpty()
                        || request.messages().stream()
                                .anyMatch(message -> !message.toolCalls().isEmpty()))) {
            // A model that thinks demands its thoughts back with the results of tools, and messages have no place for
            // them.
            chat.putAdditionalBodyProperty("thinking", JsonValue.from(Map.of("type", "disabled")));
        }
        String choice = request.toolChoice();
        if (choice == null || tools.isEmpty()) {
            return;
        }
        switch (choice) {
            case "auto", "none", "required" -> chat.toolChoice(ChatCompletionToolChoiceOption.Auto.of(choice));
            default ->
                chat.toolChoice(ChatCompletionNamedToolChoice.builder()
                        .function(ChatCompletionNamedToolChoice.Function.builder()
                                .name(choice)
                                .build())
                        .build());
        }
    }

    /** Ollama ignores the tool choice, so it gets only the tools that the choice allows. */
    private List<ConversationTool> offeredTools() {
        String choice = request.toolChoice();
        if (settings.provider() != Provider.OLLAMA || choice == null || choice.matches("auto|required")) {
            return request.tools();
        }
        return request.tools().stream()
                .filter(tool -> tool.name().equals(choice))
                .toList();
    }

    private void addSchema(ChatCompletionCreateParams.Builder chat) {
        String text = request.responseSchema();
        if (text == null) {
            return;
        }
        if (settings.provider() == Provider.DEEPSEEK) {
            // DeepSeek has only a JSON mode, which needs the word JSON in the prompt.
            chat.responseFormat(ResponseFormatJsonObject.builder().build())
                    .addSystemMessage("Answer in JSON that matches this JSON Schema: " + text);
            return;
        }
        ResponseSchema schema = ResponseSchema.of(text);
        chat.responseFormat(ResponseFormatJsonSchema.builder()
                .jsonSchema(JsonSchema.builder()
                        .name(schema.name())
                        .strict(schema.isStrict())
                        .schema(JsonSchema.Schema.builder()
                                .additionalProperties(SdkJson.values(schema.keywords()))
                                .build())
                        .build())
                .build());
    }
}
