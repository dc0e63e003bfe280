package dev.inlay.conversation;

/**
 * A blocking client that sends prompts to a large language model, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link ConversationClient#blocking()}. The documentation of {@link ConversationClient} describes the
 * errors. In WebFlux code, use that client instead: this one throws an {@link IllegalStateException} on an event loop
 * thread. The client is thread-safe.
 */
public interface BlockingConversationClient {

    /**
     * Sends one message of the user, and returns the text of the answer.
     *
     * @param component the name of the conversation component
     * @param prompt the message
     * @return the answer
     */
    String ask(String component, String prompt);

    /**
     * Sends a conversation, and returns the model's next message.
     *
     * @param component the name of the conversation component
     * @param request the messages and options
     * @return the message, which may ask for tools, and the tokens that were used
     */
    ConversationResponse converse(String component, ConversationRequest request);
}
