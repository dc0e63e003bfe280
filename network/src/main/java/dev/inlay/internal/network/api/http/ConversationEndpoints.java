package dev.inlay.internal.network.api.http;

import dev.inlay.internal.conversation.Conversations;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.Route;
import java.util.List;

/** The routes for conversations. */
final class ConversationEndpoints implements HttpBlock {

    private final Conversations conversations;

    ConversationEndpoints(ApiBackend backend) {
        this.conversations = backend.client(Conversations.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                        "Converse",
                        "POST",
                        "v1.0-alpha1/conversation/{name}/converse",
                        call -> ConversationDocuments.converseAlpha1(conversations, call)),
                Route.of(
                        "Converse",
                        "POST",
                        "v1.0-alpha2/conversation/{name}/converse",
                        call -> ConversationDocuments.converseAlpha2(conversations, call)));
    }
}
