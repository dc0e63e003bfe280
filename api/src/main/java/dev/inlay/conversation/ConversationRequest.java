package dev.inlay.conversation;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to a language model: the whole conversation so far, and options. A model remembers nothing between requests.
 *
 * <p>Immutable. {@link #toString()} does not show the messages.
 */
public final class ConversationRequest {

    private List<ConversationMessage> messages = List.of();
    private List<ConversationTool> tools = List.of();
    private @Nullable String toolChoice;
    private @Nullable String responseSchema;
    private @Nullable Double temperature;
    private @Nullable Integer maxTokens;
    private @Nullable Duration promptCacheRetention;
    private Map<String, String> metadata = Map.of();
    private boolean scrubsPrompt;
    private boolean scrubsResponse;

    private ConversationRequest() {}

    private ConversationRequest(ConversationRequest other) {
        messages = other.messages;
        tools = other.tools;
        toolChoice = other.toolChoice;
        responseSchema = other.responseSchema;
        temperature = other.temperature;
        maxTokens = other.maxTokens;
        promptCacheRetention = other.promptCacheRetention;
        metadata = other.metadata;
        scrubsPrompt = other.scrubsPrompt;
        scrubsResponse = other.scrubsResponse;
    }

    /**
     * Creates a request.
     *
     * @param messages the conversation, the oldest message first
     * @return a request without options
     */
    public static ConversationRequest of(ConversationMessage... messages) {
        return of(List.of(messages));
    }

    /**
     * Creates a request.
     *
     * @param messages the conversation, the oldest message first
     * @return a request without options
     */
    public static ConversationRequest of(List<ConversationMessage> messages) {
        return new ConversationRequest().withMessages(messages);
    }

    /**
     * Replaces the messages.
     *
     * @param messages the conversation, the oldest message first
     * @return a copy of this request with the change
     */
    public ConversationRequest withMessages(List<ConversationMessage> messages) {
        ConversationRequest copy = new ConversationRequest(this);
        copy.messages = List.copyOf(messages);
        return copy;
    }

    /**
     * Continues the conversation.
     *
     * @param more the messages to append
     * @return a copy of this request with the change
     */
    public ConversationRequest followedBy(ConversationMessage... more) {
        return withMessages(Stream.concat(messages.stream(), Stream.of(more)).toList());
    }

    /**
     * Offers tools to the model.
     *
     * @param tools the tools, which replace earlier ones
     * @return a copy of this request with the change
     */
    public ConversationRequest withTools(ConversationTool... tools) {
        ConversationRequest copy = new ConversationRequest(this);
        copy.tools = List.of(tools);
        return copy;
    }

    /**
     * Says whether the model has to ask for a tool. By default the model decides.
     *
     * @param toolChoice {@code auto}, {@code none}, {@code required}, or the name of a tool
     * @return a copy of this request with the change
     */
    public ConversationRequest withToolChoice(String toolChoice) {
        ConversationRequest copy = new ConversationRequest(this);
        copy.toolChoice = Objects.requireNonNull(toolChoice, "toolChoice");
        return copy;
    }

    /**
     * Asks for structured output: an answer in JSON that matches a schema.
     *
     * @param responseSchema a JSON Schema, which usually describes an object
     * @return a copy of this request with the change
     */
    public ConversationRequest withResponseSchema(String responseSchema) {
        ConversationRequest copy = new ConversationRequest(this);
        copy.responseSchema = Objects.requireNonNull(responseSchema, "responseSchema");
        return copy;
    }

    /**
     * Sets how much the answers vary. By default the service decides.
     *
     * @param temperature 0 for the least variation; services accept up to 1 or 2
     * @return a copy of this request with the change
     */
    public ConversationRequest withTemperature(double temperature) {
        if (!Double.isFinite(temperature) || temperature < 0) {
            throw new IllegalArgumentException("the temperature is " + temperature + " (expected: 0 or more)");
        }
        ConversationRequest copy = new ConversationRequest(this);
        copy.temperature = temperature;
        return copy;
    }

    /**
     * Limits the length of the answer. By default the component or the service decides.
     *
     * @param maxTokens the most tokens that the model may write, at least 1
     * @return a copy of this request with the change
     */
    public ConversationRequest withMaxTokens(int maxTokens) {
        if (maxTokens < 1) {
            throw new IllegalArgumentException("maxTokens is " + maxTokens + " (expected: 1 or more)");
        }
        ConversationRequest copy = new ConversationRequest(this);
        copy.maxTokens = maxTokens;
        return copy;
    }

    /**
     * Asks the service to cache the prompt, so that later requests with the same beginning cost less.
     *
     * @param retention how long; the component selects the closest time that its service offers
     * @return a copy of this request with the change
     */
    public ConversationRequest withPromptCacheRetention(Duration retention) {
        if (retention.isNegative()) {
            throw new IllegalArgumentException("the prompt cache retention is " + retention + " (expected: 0 or more)");
        }
        ConversationRequest copy = new ConversationRequest(this);
        copy.promptCacheRetention = retention;
        return copy;
    }

    /**
     * Sets metadata, whose meaning depends on the component.
     *
     * @param metadata the entries, which replace earlier ones
     * @return a copy of this request with the change
     */
    public ConversationRequest withMetadata(Map<String, String> metadata) {
        ConversationRequest copy = new ConversationRequest(this);
        copy.metadata = Map.copyOf(metadata);
        return copy;
    }

    /**
     * Replaces personal data in the text of the messages, such as e-mail addresses, before the service gets them.
     *
     * @return a copy of this request with the change
     */
    public ConversationRequest scrubbingPrompt() {
        ConversationRequest copy = new ConversationRequest(this);
        copy.scrubsPrompt = true;
        return copy;
    }

    /**
     * Replaces personal data in the text of the answer.
     *
     * @return a copy of this request with the change
     */
    public ConversationRequest scrubbingResponse() {
        ConversationRequest copy = new ConversationRequest(this);
        copy.scrubsResponse = true;
        return copy;
    }

    /** {@return the conversation, the oldest message first} */
    public List<ConversationMessage> messages() {
        return messages;
    }

    /** {@return the tools that the model may ask for} */
    public List<ConversationTool> tools() {
        return tools;
    }

    /** {@return the {@linkplain #withToolChoice tool choice}, or null for the default} */
    public @Nullable String toolChoice() {
        return toolChoice;
    }

    /** {@return the JSON Schema of the answer, or null for free text} */
    public @Nullable String responseSchema() {
        return responseSchema;
    }

    /** {@return the temperature, or null for the default} */
    public @Nullable Double temperature() {
        return temperature;
    }

    /** {@return the most tokens that the model may write, or null for the default} */
    public @Nullable Integer maxTokens() {
        return maxTokens;
    }

    /** {@return how long the service should cache the prompt, or null for the default} */
    public @Nullable Duration promptCacheRetention() {
        return promptCacheRetention;
    }

    /** {@return the metadata for the component} */
    public Map<String, String> metadata() {
        return metadata;
    }

    /** {@return whether personal data in the messages is replaced} */
    public boolean scrubsPrompt() {
        return scrubsPrompt;
    }

    /** {@return whether personal data in the answer is replaced} */
    public boolean scrubsResponse() {
        return scrubsResponse;
    }

    private List<@Nullable Object> values() {
        return Arrays.<@Nullable Object>asList(
                messages,
                tools,
                toolChoice,
                responseSchema,
                temperature,
                maxTokens,
                promptCacheRetention,
                metadata,
                scrubsPrompt,
                scrubsResponse);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConversationRequest request && values().equals(request.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "ConversationRequest[" + messages.size() + " messages, " + tools.size() + " tools]";
    }
}
