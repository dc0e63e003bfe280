package dev.inlay.internal.network.api;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.Conversations;
import dev.inlay.internal.support.PlainAnswers;
import dev.inlay.protocol.internal.api.DaprAiProtos;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationRequestAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResponseAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResult;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResultAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResultAlpha2CompletionUsage;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResultChoices;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationResultMessage;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationToolCalls;
import reactor.core.publisher.Mono;

/** Both versions of the conversation API. The HTTP API has the JSON form of the same messages as the gRPC API. */
@SuppressWarnings("deprecation") // Dapr has deprecated the first version.
public final class ConversationCalls {

    private ConversationCalls() {}

    public static Mono<DaprAiProtos.ConversationResponse> converse(
            Conversations conversations, DaprAiProtos.ConversationRequest request) {
        return conversations
                .send(request.getName(), () -> ConversationPrompts.of(request))
                .map(response -> {
                    DaprAiProtos.ConversationResponse.Builder message = DaprAiProtos.ConversationResponse.newBuilder()
                            .addOutputs(ConversationResult.newBuilder()
                                    .setResult(PlainAnswers.textOf(request.getName(), response))
                                    .putAllParameters(request.getParametersMap()));
                    if (!request.getContextID().isEmpty()) {
                        message.setContextID(request.getContextID());
                    }
                    return message.build();
                });
    }

    public static Mono<ConversationResponseAlpha2> converse(
            Conversations conversations, ConversationRequestAlpha2 request) {
        return conversations
                .send(request.getName(), () -> ConversationPrompts.of(request))
                .map(response -> {
                    ConversationResponseAlpha2.Builder message =
                            ConversationResponseAlpha2.newBuilder().addOutputs(result(response));
                    if (!request.getContextId().isEmpty()) {
                        message.setContextId(request.getContextId());
                    }
                    return message.build();
                });
    }

    private static ConversationResultAlpha2 result(ConversationResponse response) {
        ConversationResultAlpha2.Builder result = ConversationResultAlpha2.newBuilder()
                .addChoices(ConversationResultChoices.newBuilder()
                        .setFinishReason(response.finishReason())
                        .setMessage(message(response.message())));
        if (response.model() != null) {
            result.setModel(response.model());
        }
        if (response.usage() != null) {
            result.setUsage(usage(response.usage()));
        }
        return result.build();
    }

    private static ConversationResultMessage message(ConversationMessage message) {
        ConversationResultMessage.Builder result =
                ConversationResultMessage.newBuilder().setContent(message.text());
        for (ToolCall call : message.toolCalls()) {
            ConversationToolCalls.Builder added = result.addToolCallsBuilder();
            added.getFunctionBuilder().setName(call.name()).setArguments(call.arguments());
            if (!call.id().isEmpty()) {
                added.setId(call.id());
            }
        }
        return result.build();
    }

    private static ConversationResultAlpha2CompletionUsage usage(TokenUsage usage) {
        ConversationResultAlpha2CompletionUsage.Builder result = ConversationResultAlpha2CompletionUsage.newBuilder()
                .setPromptTokens(usage.promptTokens())
                .setCompletionTokens(usage.completionTokens())
                .setTotalTokens(usage.totalTokens());
        if (usage.cachedTokens() > 0) {
            result.getPromptTokensDetailsBuilder().setCachedTokens(usage.cachedTokens());
        }
        if (usage.reasoningTokens() > 0) {
            result.getCompletionTokensDetailsBuilder().setReasoningTokens(usage.reasoningTokens());
        }
        return result.build();
    }
}
