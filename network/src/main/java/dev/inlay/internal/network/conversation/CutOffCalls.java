package dev.inlay.internal.network.conversation;

import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.RejectedPromptException;
import java.util.List;

/** Keeps the call of a tool from being handed out if the model was stopped in it. Its arguments can be valid JSON in which fields are missing. */
public final class CutOffCalls {

    public static final String FILTERED = "content_filter";

    private CutOffCalls() {}

    /**
     * The complete ones of the calls with which an answer ends.
     *
     * @throws RejectedPromptException if the limit of tokens has cut off the only call
     */
    public static <T> List<T> removeFrom(List<T> calls, String finishReason) {
        boolean isAtLimit = finishReason.equals(ConversationResponse.LENGTH);
        if (calls.isEmpty() || !(isAtLimit || finishReason.equals(FILTERED))) {
            return calls;
        } else if (calls.size() == 1 && isAtLimit) {
            throw new RejectedPromptException(
                    "the limit of tokens has cut off the model's call of a tool, or its structured answer (cure: raise maxTokens)");
        }
        return calls.subList(0, calls.size() - 1);
    }
}
