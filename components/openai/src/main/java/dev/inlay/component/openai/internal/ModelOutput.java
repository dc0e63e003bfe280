package dev.inlay.component.openai.internal;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.JsonObjects;
import dev.inlay.internal.network.conversation.CutOffCalls;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a model has produced, in either API.
 *
 * @param refusal empty unless the model has declined
 * @param reason why the model has stopped, as Chat Completions say it
 * @param errorCode empty unless the service has sent one with a fragment of the answer
 */
record ModelOutput(
        String text,
        String refusal,
        List<ToolCall> calls,
        String reason,
        String errorCode,
        @Nullable TokenUsage usage) {

    /** Services report these with the status 200 and a fragment of the answer. */
    private static final Set<String> FAILURES = Set.of("error", "insufficient_system_resource", "abort", "aborted");

    /**
     * @param maxTokens the limit that the request had; null for that of the service
     * @throws IllegalStateException if the service has broken off, so that another attempt may succeed
     * @throws RejectedPromptException if the only call of a tool is incomplete
     */
    ConversationResponse response(String model, @Nullable Integer maxTokens) {
        if (FAILURES.contains(reason)) {
            // The message is logged, so it quotes no free text of the response.
            throw new IllegalStateException("the service has broken off the answer, with the reason "
                    + (errorCode.matches("[a-z_]{1,40}|\\d{3}") ? errorCode : reason));
        }
        String reported = finishReason();
        String finishReason = reported.equals(ConversationResponse.TOOL_CALLS) && endsInCutOffCall(maxTokens)
                ? ConversationResponse.LENGTH
                : reported;
        return new ConversationResponse(
                ConversationMessage.assistant(
                        text + refusal,
                        CutOffCalls.removeFrom(calls, finishReason).toArray(ToolCall[]::new)),
                finishReason,
                model,
                usage);
    }

    /** Some servers report a call of a tool even if the limit of tokens has ended it. */
    private boolean endsInCutOffCall(@Nullable Integer maxTokens) {
        return !calls.isEmpty()
                && ((maxTokens != null && usage != null && usage.completionTokens() >= maxTokens)
                        || JsonObjects.isUnfinished(calls.get(calls.size() - 1).arguments()));
    }

    private String finishReason() {
        if (!refusal.isEmpty()) {
            return CutOffCalls.FILTERED;
        }
        return switch (reason) {
            // OpenAI itself says stop after a call that the tool choice has forced.
            case "", "stop", "eos", "eos_token", "stop_sequence" ->
                calls.isEmpty() ? ConversationResponse.STOP : ConversationResponse.TOOL_CALLS;
            case "model_length" -> ConversationResponse.LENGTH;
            default -> reason;
        };
    }
}
