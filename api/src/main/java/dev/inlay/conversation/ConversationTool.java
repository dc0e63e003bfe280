package dev.inlay.conversation;

import java.util.Objects;

/**
 * A function of the application that a model may ask for with a {@link ToolCall}. Inlay never calls the function.
 *
 * @param name the name by which the model calls the tool
 * @param description tells the model what the tool does; may be empty
 * @param parameters the JSON Schema of the arguments, which describes an object; <code>{}</code> for no arguments
 */
public record ConversationTool(String name, String description, String parameters) {

    /**
     * Creates a tool.
     *
     * @param name the name by which the model calls the tool
     * @param description tells the model what the tool does
     * @param parameters the JSON Schema of the arguments
     */
    public ConversationTool {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(description, "description");
        Objects.requireNonNull(parameters, "parameters");
    }
}
