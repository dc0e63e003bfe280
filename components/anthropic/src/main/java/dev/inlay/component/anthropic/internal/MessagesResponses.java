package dev.inlay.component.anthropic.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.network.conversation.CutOffCalls;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads responses as trees, because compatible servers omit what the types of the SDK require. */
final class MessagesResponses {

    private static final ObjectMapper JSON = new ObjectMapper();

    private MessagesResponses() {}

    /**
     * Empty if the body has no answer.
     *
     * @throws RejectedPromptException if the limit of tokens has cut off the only call of a tool
     */
    static Optional<ConversationResponse> read(InputStream body, String model, @Nullable AnswerTool answerTool) {
        JsonNode response;
        try {
            response = JSON.readTree(body);
        } catch (IOException e) {
            // Its message quotes the body.
            return Optional.empty();
        }
        if (!response.path("content").isArray()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder();
        String answer = null;
        List<ToolCall> calls = new ArrayList<>();
        String reason = response.path("stop_reason").asText("");
        for (JsonNode block : completeBlocks(response.path("content"), finishReason(reason, false))) {
            String type = block.path("type").asText();
            String name = block.path("name").asText();
            JsonNode input = block.path("input");
            if (type.equals("text")) {
                text.append(block.path("text").asText(""));
            } else if (type.equals("tool_use")
                    && answerTool != null
                    && answerTool.name().equals(name)) {
                answer = answerTool.answer(input);
            } else if (type.equals("tool_use")) {
                calls.add(new ToolCall(block.path("id").asText(""), name, input.isObject() ? input.toString() : "{}"));
            }
        }
        return Optional.of(new ConversationResponse(
                ConversationMessage.assistant(
                        answer != null ? answer : text.toString(), calls.toArray(ToolCall[]::new)),
                finishReason(reason, !calls.isEmpty()),
                model,
                usage(response.path("usage"))));
    }

    /** The texts, and then the complete calls. A call that another block follows is complete. */
    private static List<JsonNode> completeBlocks(JsonNode content, String finishReason) {
        List<JsonNode> blocks = new ArrayList<>();
        List<JsonNode> calls = new ArrayList<>();
        content.forEach(block -> (isCall(block) ? calls : blocks).add(block));
        blocks.addAll(isCall(content.path(content.size() - 1)) ? CutOffCalls.removeFrom(calls, finishReason) : calls);
        return blocks;
    }

    private static boolean isCall(JsonNode block) {
        return block.path("type").asText().equals("tool_use");
    }

    private static String finishReason(String reason, boolean hasCalls) {
        return switch (reason) {
            case "", "end_turn", "stop_sequence", "tool_use" ->
                hasCalls ? ConversationResponse.TOOL_CALLS : ConversationResponse.STOP;
            case "max_tokens", "model_context_window_exceeded" -> ConversationResponse.LENGTH;
            case "refusal" -> CutOffCalls.FILTERED;
            default -> reason;
        };
    }

    /** Anthropic's input tokens are only those that it has neither read from its cache nor written to it. */
    private static @Nullable TokenUsage usage(JsonNode usage) {
        if (!usage.isObject()) {
            return null;
        }
        long cached = usage.path("cache_read_input_tokens").asLong();
        return new TokenUsage(
                usage.path("input_tokens").asLong()
                        + usage.path("cache_creation_input_tokens").asLong()
                        + cached,
                usage.path("output_tokens").asLong(),
                cached,
                usage.at("/output_tokens_details/thinking_tokens").asLong());
    }
}
