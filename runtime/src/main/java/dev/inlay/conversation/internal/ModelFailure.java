package dev.inlay.conversation.internal;

import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.error.ConversationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;

/** A model has failed, or has refused a request. Only a refusal would be the same after a retry. */
public final class ModelFailure extends InlayException {

    private static final long serialVersionUID = 1;

    public ModelFailure(String component, Throwable cause) {
        super(ConversationError.INVOKE, ConversationError.INVOKE.text(component, ErrorMessages.of(cause)), cause);
    }

    @Override
    public boolean isRetryable() {
        return !(getCause() instanceof RejectedPromptException);
    }
}
