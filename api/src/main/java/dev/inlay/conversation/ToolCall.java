package dev.inlay.conversation;

import java.util.Objects;

/**
 * A model's request that the application calls a {@linkplain ConversationTool tool}. The application sends the result
 * back with {@link ConversationMessage#toolResult}.
 *
 * @param id identifies the call in the conversation; empty if the model gives none
 * @param name the name of the tool
 * @param arguments the arguments as the model has written them, normally a JSON object. Validate them like any input
 *     from a user
 */
public record ToolCall(String id, String name, String arguments) {

    /**
     * Creates a call.
     *
     * @param id identifies the call in the conversation
     * @param name the name of the tool
     * @param arguments the arguments, normally a JSON object
     */
    public ToolCall {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(arguments, "arguments");
    }
}
