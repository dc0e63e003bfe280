package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.conversation.Conversations;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.api.ConversationCalls;
import dev.inlay.protocol.internal.api.DaprGrpc;

/** The methods for conversations. */
@SuppressWarnings("deprecation") // Dapr has deprecated the first version.
final class ConversationMethods implements GrpcBlock {

    private final Conversations conversations;

    ConversationMethods(ApiBackend backend) {
        this.conversations = backend.client(Conversations.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        methods.add(
                        new ApiGroup("conversation", "v1.0-alpha1"),
                        DaprGrpc.getConverseAlpha1Method(),
                        handlers.of(request -> ConversationCalls.converse(conversations, request)))
                .add(
                        new ApiGroup("conversation", "v1.0-alpha2"),
                        DaprGrpc.getConverseAlpha2Method(),
                        handlers.of(request -> ConversationCalls.converse(conversations, request)));
    }
}
