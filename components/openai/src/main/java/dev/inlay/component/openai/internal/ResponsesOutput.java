package dev.inlay.component.openai.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.network.conversation.CutOffCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a response of the Responses API as a tree, because gateways omit what the types of the SDK require. */
final class ResponsesOutput {

    private ResponsesOutput() {}

    /** Empty if the response has no answer. */
    static Optional<ModelOutput> read(JsonNode response) {
        if (!response.path("output").isArray()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder();
        StringBuilder commentary = new StringBuilder();
        StringBuilder refusal = new StringBuilder();
        List<ToolCall> calls = new ArrayList<>();
        for (JsonNode item : response.path("output")) {
            String type = item.path("type").asText();
            if (type.equals("message")) {
                // A model may announce its answer, or give it twice.
                StringBuilder phase = item.path("phase").asText().equals("commentary") ? commentary : text;
                for (JsonNode part : item.path("content")) {
                    phase.append(part.path("text").asText(""));
                    refusal.append(part.path("refusal").asText(""));
                }
            } else if (type.equals("function_call")) {
                String arguments = item.path("arguments").asText("");
                calls.add(new ToolCall(
                        item.path("call_id").asText(""),
                        item.path("name").asText(""),
                        arguments.isBlank() ? "{}" : arguments));
            }
        }
        return Optional.of(new ModelOutput(
                (text.isEmpty() ? commentary : text).toString(),
                refusal.toString(),
                calls,
                reason(response),
                response.at("/error/code").asText(""),
                usage(response.path("usage"))));
    }

    private static String reason(JsonNode response) {
        return switch (response.path("status").asText("completed")) {
            case "completed" -> {
                JsonNode output = response.path("output");
                yield output.path(output.size() - 1).path("status").asText().equals("incomplete")
                        ? ConversationResponse.LENGTH
                        : ConversationResponse.STOP;
            }
            case "incomplete" ->
                switch (response.at("/incomplete_details/reason").asText()) {
                    case "max_output_tokens" -> ConversationResponse.LENGTH;
                    case "content_filter" -> CutOffCalls.FILTERED;
                    default -> "error";
                };
            default -> "error";
        };
    }

    private static @Nullable TokenUsage usage(JsonNode usage) {
        if (!usage.isObject()) {
            return null;
        }
        return new TokenUsage(
                usage.path("input_tokens").asLong(),
                usage.path("output_tokens").asLong(),
                usage.at("/input_tokens_details/cached_tokens").asLong(),
                usage.at("/output_tokens_details/reasoning_tokens").asLong());
    }
}
