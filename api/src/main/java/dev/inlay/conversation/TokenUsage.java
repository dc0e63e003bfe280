package dev.inlay.conversation;

/**
 * The tokens that a request has used, by which services bill. A count that the service does not report is 0.
 *
 * @param promptTokens the tokens of the request, including the cached ones
 * @param completionTokens the tokens of the response, including those for reasoning
 * @param cachedTokens the part of the prompt that the service has read from its prompt cache
 * @param reasoningTokens the part of the completion that the model has used for reasoning
 */
public record TokenUsage(long promptTokens, long completionTokens, long cachedTokens, long reasoningTokens) {

    /** {@return the sum of prompt and completion} */
    public long totalTokens() {
        return promptTokens + completionTokens;
    }
}
