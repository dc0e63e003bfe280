package dev.inlay.conversation;

import dev.inlay.internal.support.PlainAnswers;
import reactor.core.publisher.Mono;

/**
 * A reactive client that sends prompts to a large language model.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 *
 * <p>A method sends its request when its result is subscribed to, and signals an
 * {@link dev.inlay.error.InlayException} as the error of that result. The code is
 * {@link dev.inlay.error.ConversationError#NOT_FOUND} if no component has the name,
 * {@link dev.inlay.error.ConversationError#INVOKE} if the model fails or refuses the request, and another
 * {@link dev.inlay.error.ConversationError} if the request is invalid. The client is thread-safe.
 */
public interface ConversationClient {

    /**
     * Sends one message of the user, and returns the text of the answer.
     *
     * @param component the name of the conversation component
     * @param prompt the message
     * @return the answer
     */
    default Mono<String> ask(String component, String prompt) {
        return converse(component, ConversationRequest.of(ConversationMessage.user(prompt)))
                .map(response -> PlainAnswers.textOf(component, response));
    }

    /**
     * Sends a conversation, and returns the model's next message.
     *
     * @param component the name of the conversation component
     * @param request the messages and options
     * @return the message, which may ask for tools, and the tokens that were used
     */
    Mono<ConversationResponse> converse(String component, ConversationRequest request);

    /** {@return a client whose methods block until they have their result} */
    BlockingConversationClient blocking();
}
