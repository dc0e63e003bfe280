package dev.inlay.conversation;

/**
 * A {@link LanguageModel} works, but refuses a request: for example, because the prompt is too long or the key is wrong.
 * No resiliency policy retries the request. The message goes to the caller and into no log, so it may quote the prompt.
 */
public final class RejectedPromptException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param message the reason and, if it is known, the cure. It must not contain a key
     */
    public RejectedPromptException(String message) {
        super(message);
    }
}
