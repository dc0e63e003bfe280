package com.example.agent;

import com.example.agent.Conversation.Call;
import com.example.agent.Conversation.Reply;
import com.example.agent.Conversation.Step;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.ai.chat.client.AdvisorParams;
import org.springframework.ai.chat.client.ChatClient;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.ToolResponseMessage;
import org.springframework.ai.chat.messages.ToolResponseMessage.ToolResponse;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.support.ToolCallbacks;
import org.springframework.ai.tool.ToolCallback;
import org.springframework.ai.tool.execution.ToolExecutionException;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;

@Activities
class AgentActivities {

    /** Every other tool needs an approval, so a new tool is safe by default. */
    private static final Set<String> WITHOUT_APPROVAL = Set.of("findOrder");

    private static final int MAX_RESULT_LENGTH = 8_000;

    private final Map<String, ToolCallback> tools = new TreeMap<>();
    private final ChatClient chat;

    AgentActivities(ChatClient.Builder builder, SupportTools supportTools) {
        for (ToolCallback tool : ToolCallbacks.from(supportTools)) {
            tools.put(tool.getToolDefinition().name(), tool);
        }
        chat = builder.defaultSystem("You answer the support tickets of a shop. Look up an order before you refund it.")
                .defaultTools(List.copyOf(tools.values()))
                .defaultAdvisors(AdvisorParams.toolCallingAdvisorAutoRegister(false))
                .build();
    }

    @Activity(attempts = 5, backoff = "5s", timeout = "2m")
    public Reply askModel(Conversation conversation) {
        ChatResponse response =
                chat.prompt().messages(messages(conversation)).call().chatResponse();
        // Some providers return the text and the tool calls as separate results.
        AssistantMessage reply = response.getResults().stream()
                .map(Generation::getOutput)
                .filter(AssistantMessage::hasToolCalls)
                .findFirst()
                .orElse(response.getResult().getOutput());
        return new Reply(
                reply.getText(), reply.getToolCalls().stream().map(this::toCall).toList());
    }

    @Activity(attempts = 3, timeout = "30s")
    public String callTool(Call call) {
        ToolCallback tool = tools.get(call.tool());
        if (tool == null) {
            return "Error: there is no such tool. The tools are " + tools.keySet();
        }
        try {
            return shorten(tool.call(call.arguments()));
        } catch (ToolExecutionException | IllegalArgumentException e) {
            Throwable cause = e instanceof ToolExecutionException ? e.getCause() : e;
            if (cause instanceof IllegalArgumentException
                    || cause instanceof ArithmeticException
                    || cause instanceof JacksonException) {
                return shorten("Error: the arguments are invalid: " + cause.getMessage());
            }
            throw e;
        }
    }

    private Call toCall(ToolCall call) {
        String arguments = StringUtils.hasText(call.arguments()) ? call.arguments() : "{}";
        boolean needsApproval = tools.containsKey(call.name()) && !WITHOUT_APPROVAL.contains(call.name());
        return new Call(call.id(), call.name(), arguments, needsApproval);
    }

    private static String shorten(String result) {
        return StringUtils.truncate(result, MAX_RESULT_LENGTH);
    }

    private static List<Message> messages(Conversation conversation) {
        List<Message> messages = new ArrayList<>(List.of(new UserMessage(conversation.question())));
        for (Step step : conversation.steps()) {
            List<ToolCall> calls = new ArrayList<>();
            List<ToolResponse> results = new ArrayList<>();
            for (Call call : step.reply().calls()) {
                results.add(
                        new ToolResponse(call.id(), call.tool(), step.results().get(calls.size())));
                calls.add(new ToolCall(call.id(), "function", call.tool(), call.arguments()));
            }
            messages.add(AssistantMessage.builder()
                    .content(step.reply().text())
                    .toolCalls(calls)
                    .build());
            messages.add(ToolResponseMessage.builder().responses(results).build());
        }
        return messages;
    }
}
