package dev.inlay.docs.conversation;

import dev.inlay.conversation.BlockingConversationClient;
import org.springframework.stereotype.Service;

@Service
class Reviews {

    private final BlockingConversationClient conversations;

    Reviews(BlockingConversationClient conversations) {
        this.conversations = conversations;
    }

    String summarize(String review) {
        return conversations.ask("llm", "Summarize in one sentence: " + review);
    }
}
