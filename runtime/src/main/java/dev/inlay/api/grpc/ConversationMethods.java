package dev.inlay.api.grpc;

import dev.inlay.api.internal.MissingFeature;
import dev.inlay.error.ConversationError;
import dev.inlay.error.InlayException;
import dev.inlay.protocol.internal.api.DaprGrpc;

/** The methods for conversations, which are not supported yet. */
final class ConversationMethods implements GrpcBlock {

    private final MissingFeature missing = new MissingFeature("conversation components");

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        NotConfigured notConfigured = new NotConfigured(methods, handlers);
        notConfigured.add(
                "conversation",
                "v1.0-alpha1",
                DaprGrpc.getConverseAlpha1Method(),
                request -> noModel(request.getName()));
        notConfigured.add(
                "conversation",
                "v1.0-alpha2",
                DaprGrpc.getConverseAlpha2Method(),
                request -> noModel(request.getName()));
    }

    private Throwable noModel(String name) {
        return missing.explain(InlayException.of(ConversationError.NOT_FOUND, name));
    }
}
