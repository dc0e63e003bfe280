package dev.inlay.internal.conversation;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import org.jspecify.annotations.Nullable;

/** Estimates the bytes of memory that a request or a message holds, for the limits of queues and caches. */
public final class PromptSizes {

    /** About what a string and the object that has it take beside the text. */
    private static final int OVERHEAD = 100;

    private PromptSizes() {}

    public static long sizeOf(ConversationRequest request) {
        return sizeOf(request.responseSchema(), request.toolChoice())
                + request.messages().stream().mapToLong(PromptSizes::sizeOf).sum()
                + request.tools().stream()
                        .mapToLong(tool -> sizeOf(tool.name(), tool.description(), tool.parameters()))
                        .sum()
                + request.metadata().entrySet().stream()
                        .mapToLong(entry -> sizeOf(entry.getKey(), entry.getValue()))
                        .sum();
    }

    public static long sizeOf(ConversationMessage message) {
        return sizeOf(message.name(), message.toolCallId())
                + sizeOf(message.parts().toArray(String[]::new))
                + message.toolCalls().stream()
                        .mapToLong(call -> sizeOf(call.id(), call.name(), call.arguments()))
                        .sum();
    }

    private static long sizeOf(@Nullable String... texts) {
        long size = 0;
        for (String text : texts) {
            size += OVERHEAD + (text == null ? 0 : 2L * text.length());
        }
        return size;
    }
}
