package dev.inlay.component.openai.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads responses as trees, because compatible servers omit and vary what the types of the SDK require. */
final class ChatResponses {

    private ChatResponses() {}

    /** Empty if the response has no answer. */
    static Optional<ModelOutput> read(JsonNode response) {
        JsonNode choice = response.at("/choices/0");
        if (!choice.isObject()) {
            return Optional.empty();
        }
        List<ToolCall> calls = new ArrayList<>();
        for (JsonNode call : choice.at("/message/tool_calls")) {
            JsonNode arguments = call.at("/function/arguments");
            String json = arguments.isContainerNode() ? arguments.toString() : text(arguments);
            calls.add(
                    new ToolCall(text(call.path("id")), text(call.at("/function/name")), json.isBlank() ? "{}" : json));
        }
        return Optional.of(new ModelOutput(
                text(choice.at("/message/content")),
                text(choice.at("/message/refusal")),
                calls,
                choice.path("error").isObject() ? "error" : text(choice.path("finish_reason")),
                choice.at("/error/code").asText(""),
                usage(response.path("usage"))));
    }

    /** Mistral's reasoning models send a list of parts, of which the thoughts have no text. */
    private static String text(JsonNode node) {
        if (!node.isArray()) {
            return node.isTextual() ? node.asText() : "";
        }
        StringBuilder text = new StringBuilder();
        node.forEach(part -> text.append(text(part.path("text"))));
        return text.toString();
    }

    private static @Nullable TokenUsage usage(JsonNode usage) {
        if (!usage.isObject()) {
            return null;
        }
        return new TokenUsage(
                usage.path("prompt_tokens").asLong(),
                usage.path("completion_tokens").asLong(),
                usage.at("/prompt_tokens_details/cached_tokens")
                        .asLong(usage.path("prompt_cache_hit_tokens").asLong()),
                usage.at("/completion_tokens_details/reasoning_tokens").asLong());
    }
}
