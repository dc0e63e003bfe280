package dev.inlay.internal.network.api.http;

import static dev.inlay.internal.endpoint.ProtobufJson.PRINTER;
import static dev.inlay.internal.endpoint.ProtobufJson.TYPES;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.conversation.Conversations;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.RequestBodies;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.network.api.ConversationCalls;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.api.DaprAiProtos;
import java.io.IOException;
import reactor.core.publisher.Mono;

/** The conversation API in protobuf's JSON form. Apart from the routes, so that a start loads none of these messages. */
final class ConversationDocuments {

    /** Protobuf's parser builds a tree, in which a token of two bytes can take a hundred. */
    private static final int MAX_TOKENS = 250_000;

    /** Protobuf's parser is recursive. */
    private static final int MAX_DEPTH = 100;

    private static final JsonFormat.Parser PARSER =
            JsonFormat.parser().ignoringUnknownFields().usingTypeRegistry(TYPES);

    private ConversationDocuments() {}

    @SuppressWarnings("deprecation") // Dapr has deprecated the first version.
    static Mono<InvokeResponse> converseAlpha1(Conversations conversations, ApiCall call) {
        return read(call, DaprAiProtos.ConversationRequest.newBuilder())
                .flatMap(request -> ConversationCalls.converse(
                        conversations, request.setName(call.parameter("name")).build()))
                .map(ConversationDocuments::response);
    }

    static Mono<InvokeResponse> converseAlpha2(Conversations conversations, ApiCall call) {
        return read(call, DaprAiProtos.ConversationRequestAlpha2.newBuilder())
                .flatMap(request -> ConversationCalls.converse(
                        conversations, request.setName(call.parameter("name")).build()))
                .map(ConversationDocuments::response);
    }

    private static <B extends Message.Builder> Mono<B> read(ApiCall call, B request) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .map(body -> body.length == 0
                        ? request
                        : RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
                            check(json);
                            PARSER.merge(new String(body, UTF_8), request);
                            return request;
                        }));
    }

    /** Protobuf's parser would also accept what is not JSON. */
    private static void check(JsonParser json) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw RequestBodies.unexpected(json, "the body", "an object");
        }
        for (int tokens = 0; !json.getParsingContext().inRoot(); tokens++) {
            json.nextToken();
            if (tokens > MAX_TOKENS || json.getParsingContext().getNestingDepth() > MAX_DEPTH) {
                throw InlayException.of(
                        CommonError.MALFORMED_REQUEST,
                        "the body is too complex (expected: at most " + MAX_TOKENS + " names and values, in at most "
                                + MAX_DEPTH + " levels)");
            }
        }
    }

    private static InvokeResponse response(Message message) {
        try {
            return Responses.json(200, PRINTER.print(message).getBytes(UTF_8));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a response has only the types that its request had", e);
        }
    }
}
