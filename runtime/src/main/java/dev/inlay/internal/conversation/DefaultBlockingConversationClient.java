package dev.inlay.internal.conversation;

import dev.inlay.conversation.BlockingConversationClient;
import dev.inlay.conversation.ConversationClient;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.internal.support.BlockingCalls;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Waits for the results of a {@link ConversationClient}. */
record DefaultBlockingConversationClient(ConversationClient client) implements BlockingConversationClient {

    @Override
    public String ask(String component, String prompt) {
        return await(client.ask(component, prompt));
    }

    @Override
    public ConversationResponse converse(String component, ConversationRequest request) {
        return await(client.converse(component, request));
    }

    private static <T> T await(Mono<T> call) {
        return Objects.requireNonNull(BlockingCalls.await(call, "a call of a language model", "ConversationClient"));
    }
}
