package com.example.agent;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.ToolResponseMessage;
import org.springframework.ai.chat.messages.ToolResponseMessage.ToolResponse;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.ChatOptions;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.model.tool.ToolCallingChatOptions;
import org.springframework.context.annotation.Primary;

@Primary
class ScriptedModel implements ChatModel {

    final List<Prompt> prompts = new CopyOnWriteArrayList<>();
    private final Queue<AssistantMessage> replies = new ConcurrentLinkedQueue<>();

    static ToolCall toolCall(String tool, String arguments) {
        return new ToolCall("call-" + tool, "function", tool, arguments);
    }

    void reset() {
        prompts.clear();
        replies.clear();
    }

    ScriptedModel calls(ToolCall... calls) {
        replies.add(AssistantMessage.builder().toolCalls(List.of(calls)).build());
        return this;
    }

    void answers(String text) {
        replies.add(new AssistantMessage(text));
    }

    /** The results of tools at the end of the latest prompt. */
    List<String> lastResults() {
        List<Message> messages = prompts.get(prompts.size() - 1).getInstructions();
        ToolResponseMessage last = (ToolResponseMessage) messages.get(messages.size() - 1);
        return last.getResponses().stream().map(ToolResponse::responseData).toList();
    }

    /** The client offers tools only to a model whose options can hold them. */
    @Override
    public ChatOptions getOptions() {
        return ToolCallingChatOptions.builder().build();
    }

    @Override
    public ChatResponse call(Prompt prompt) {
        prompts.add(prompt);
        return new ChatResponse(List.of(new Generation(replies.remove())));
    }
}
