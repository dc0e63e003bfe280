package dev.inlay.conversation;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a model has answered.
 *
 * @param message the model's message. Add it to the next request to continue the conversation
 * @param finishReason why the model has stopped, in OpenAI's words for every service: {@link #STOP}, {@link #TOOL_CALLS},
 *     {@link #LENGTH}, {@code content_filter}, or another word of the service
 * @param model the name of the model; null if it is not known
 * @param usage the tokens that the request has used; null if the service does not report them
 */
public record ConversationResponse(
        ConversationMessage message,
        String finishReason,
        @Nullable String model,
        @Nullable TokenUsage usage) {

    /** The finish reason of a complete answer. */
    public static final String STOP = "stop";

    /** The finish reason of a model that waits for the results of tools. */
    public static final String TOOL_CALLS = "tool_calls";

    /** The finish reason of an answer that was cut off at the limit of tokens. */
    public static final String LENGTH = "length";

    /**
     * Creates a response.
     *
     * @param message the model's message
     * @param finishReason why the model has stopped
     * @param model the name of the model; null if it is not known
     * @param usage the tokens that the request has used; null if they are not known
     */
    public ConversationResponse {
        Objects.requireNonNull(message, "message");
        Objects.requireNonNull(finishReason, "finishReason");
    }

    /**
     * Creates a complete response without model and usage, as for a test.
     *
     * @param text the answer; may be empty
     * @param toolCalls the tools that the model asks for
     * @return the response
     */
    public static ConversationResponse of(String text, ToolCall... toolCalls) {
        return new ConversationResponse(
                ConversationMessage.assistant(text, toolCalls), toolCalls.length == 0 ? STOP : TOOL_CALLS, null, null);
    }

    /** {@return the text of the message, which is empty if the model only asks for tools} */
    public String text() {
        return message.text();
    }

    /** {@return the tools that the model asks for} */
    public List<ToolCall> toolCalls() {
        return message.toolCalls();
    }
}
