package dev.inlay.conversation;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import reactor.core.publisher.Mono;

/**
 * The interface of conversation components. The runtime validates a request, scrubs personal data and caches responses,
 * so a component only translates for its service. Neither prompts nor keys may reach a log.
 */
@ComponentCategory("conversation")
public interface LanguageModel extends Component {

    /**
     * Sends a request. A component retries after a rate limit as its service asks. A cancellation ends the request.
     *
     * @param request has at least one message. Its schemas are JSON objects, and its tool choice fits its tools
     * @return the response, never empty. Fails with {@link RejectedPromptException} if a retry cannot succeed
     */
    Mono<ConversationResponse> converse(ConversationRequest request);
}
