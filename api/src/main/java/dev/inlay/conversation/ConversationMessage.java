package dev.inlay.conversation;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One message of a conversation. Create it with a static method, such as {@link #user}.
 *
 * @param role who has written the message
 * @param parts the text, usually in one part
 * @param name the name of the participant, or of the tool whose result this is; null for none
 * @param toolCalls the tools that an assistant asks for
 * @param toolCallId the {@linkplain ToolCall#id() id of the call} whose result this is; null in other messages
 */
public record ConversationMessage(
        Role role,
        List<String> parts,
        @Nullable String name,
        List<ToolCall> toolCalls,
        @Nullable String toolCallId) {

    /** The author of a message. */
    public enum Role {
        /** Instructions for the model. */
        SYSTEM,
        /** Instructions for the model, under the name that OpenAI's newer models have for them. */
        DEVELOPER,
        /** The user. */
        USER,
        /** The model. */
        ASSISTANT,
        /** A tool that the model has asked for. */
        TOOL
    }

    /**
     * Creates a message, and copies the lists.
     *
     * @param role who has written the message
     * @param parts the text
     * @param name the name of the participant or tool; null for none
     * @param toolCalls the tools that an assistant asks for
     * @param toolCallId the id of the call whose result this is; null in other messages
     */
    public ConversationMessage {
        Objects.requireNonNull(role, "role");
        parts = List.copyOf(parts);
        toolCalls = List.copyOf(toolCalls);
    }

    /**
     * Creates instructions for the model, also called the system prompt.
     *
     * @param text the instructions
     * @return the message
     */
    public static ConversationMessage system(String text) {
        return new ConversationMessage(Role.SYSTEM, List.of(text), null, List.of(), null);
    }

    /**
     * Creates a message of the user.
     *
     * @param text what the user has written
     * @return the message
     */
    public static ConversationMessage user(String text) {
        return new ConversationMessage(Role.USER, List.of(text), null, List.of(), null);
    }

    /**
     * Creates a message of the model.
     *
     * @param text what the model has written; may be empty
     * @param toolCalls the tools that the model has asked for
     * @return the message
     */
    public static ConversationMessage assistant(String text, ToolCall... toolCalls) {
        return new ConversationMessage(
                Role.ASSISTANT, text.isEmpty() ? List.of() : List.of(text), null, List.of(toolCalls), null);
    }

    /**
     * Creates the result of a tool. It must follow the message that has the call.
     *
     * @param call what the model has asked for
     * @param result what the tool has returned, often JSON
     * @return the message
     */
    public static ConversationMessage toolResult(ToolCall call, String result) {
        return new ConversationMessage(Role.TOOL, List.of(result), call.name(), List.of(), call.id());
    }

    /** {@return the parts, separated by line breaks} */
    public String text() {
        return String.join("\n", parts);
    }
}
