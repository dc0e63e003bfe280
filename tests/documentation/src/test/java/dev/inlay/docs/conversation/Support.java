package dev.inlay.docs.conversation;

import static dev.inlay.conversation.ConversationMessage.system;
import static dev.inlay.conversation.ConversationMessage.toolResult;
import static dev.inlay.conversation.ConversationMessage.user;

import dev.inlay.conversation.BlockingConversationClient;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.ToolCall;
import org.springframework.stereotype.Service;

/** More ways to use a language model. */
@Service
class Support {

    private static final ConversationTool ORDER_STATUS =
            new ConversationTool("order_status", "Returns the status of an order.", """
                    {"type": "object", "properties": {"id": {"type": "string"}}, "required": ["id"]}""");

    private final BlockingConversationClient model;

    Support(BlockingConversationClient conversations) {
        this.model = conversations;
    }

    String chat(String question) {
        ConversationRequest request = ConversationRequest.of(system("You help our customers."), user(question))
                .withMaxTokens(2000);
        ConversationResponse first = model.converse("llm", request);
        ConversationResponse second = model.converse("llm", request.followedBy(first.message(), user("Why?")));
        return second.text();
    }

    String answer(String question) {
        ConversationRequest request = ConversationRequest.of(user(question)).withTools(ORDER_STATUS);
        for (int step = 0; step < 10; step++) {
            ConversationResponse response = model.converse("llm", request);
            if (response.toolCalls().isEmpty()) {
                return response.text();
            }
            request = request.followedBy(response.message());
            for (ToolCall call : response.toolCalls()) {
                request = request.followedBy(toolResult(call, execute(call)));
            }
        }
        throw new IllegalStateException("the model has not answered after 10 steps");
    }

    String rate(String review) {
        ConversationRequest request = ConversationRequest.of(user("Rate this review from 1 to 5: " + review))
                .withResponseSchema("""
                        {"type": "object", "properties": {"stars": {"type": "integer"}},
                         "required": ["stars"], "additionalProperties": false}""");
        String json = model.converse("llm", request).text();
        return json;
    }

    String classify(String mail) {
        ConversationRequest request = ConversationRequest.of(user(mail)).scrubbingPrompt();
        return model.converse("llm", request).text();
    }

    private static String execute(ToolCall call) {
        return call.name().equals(ORDER_STATUS.name()) ? "shipped" : "There is no such tool.";
    }
}
