package dev.inlay.internal.network.api;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.Conversations.Prompt;
import dev.inlay.protocol.internal.api.DaprAiProtos;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationInput;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationInputAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationMessageContent;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationMessageOfAssistant;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationMessageOfTool;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationRequestAlpha2;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationToolCalls;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationTools;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationToolsFunction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates the requests of the conversation API. Throws {@link IllegalArgumentException} for an invalid one. The field {@code parameters}
 * has no effect, as in Dapr.
 */
@SuppressWarnings("deprecation") // Dapr has deprecated the first version.
final class ConversationPrompts {

    private ConversationPrompts() {}

    static Prompt of(DaprAiProtos.ConversationRequest source) {
        List<ConversationMessage> messages = new ArrayList<>();
        Set<Integer> scrubbed = new HashSet<>();
        for (ConversationInput input : source.getInputsList()) {
            if (input.getScrubPII()) {
                scrubbed.add(messages.size());
            }
            messages.add(
                    new ConversationMessage(role(input.getRole()), List.of(input.getContent()), null, List.of(), null));
        }
        ConversationRequest request = ConversationRequest.of(messages);
        if (source.hasTemperature()) {
            request = request.withTemperature(source.getTemperature());
        }
        return new Prompt(source.getScrubPII() ? request.scrubbingResponse() : request, scrubbed);
    }

    /** The first version has no tool calls, so services would refuse a result of one. */
    private static Role role(String name) {
        return switch (name) {
            case "system" -> Role.SYSTEM;
            case "assistant", "ai" -> Role.ASSISTANT;
            default -> Role.USER;
        };
    }

    static Prompt of(ConversationRequestAlpha2 source) {
        List<ConversationMessage> messages = new ArrayList<>();
        Set<Integer> scrubbed = new HashSet<>();
        for (ConversationInputAlpha2 input : source.getInputsList()) {
            for (DaprAiProtos.ConversationMessage message : input.getMessagesList()) {
                if (input.getScrubPii()) {
                    scrubbed.add(messages.size());
                }
                messages.add(message(message));
            }
        }
        return new Prompt(withOptions(ConversationRequest.of(messages), source), scrubbed);
    }

    private static ConversationRequest withOptions(ConversationRequest plain, ConversationRequestAlpha2 source) {
        ConversationRequest request = plain.withMetadata(source.getMetadataMap())
                .withTools(source.getToolsList().stream()
                        .filter(ConversationTools::hasFunction)
                        .map(tool -> tool(tool.getFunction()))
                        .toArray(ConversationTool[]::new));
        String choice = source.getToolChoice();
        // Without tools, Dapr refuses only this choice.
        if (choice.equals("required") || (!choice.isEmpty() && !request.tools().isEmpty())) {
            request = request.withToolChoice(choice);
        }
        if (source.getResponseFormat().getFieldsCount() > 0) {
            request = request.withResponseSchema(StructText.of(source.getResponseFormat()));
        }
        if (source.hasTemperature()) {
            request = request.withTemperature(source.getTemperature());
        }
        if (source.getMaxTokens() > 0) {
            request = request.withMaxTokens((int) Math.min(source.getMaxTokens(), Integer.MAX_VALUE));
        }
        if (source.hasPromptCacheRetention()) {
            request = request.withPromptCacheRetention(
                    Duration.ofSeconds(source.getPromptCacheRetention().getSeconds()));
        }
        return source.getScrubPii() ? request.scrubbingResponse() : request;
    }

    private static ConversationTool tool(ConversationToolsFunction function) {
        return new ConversationTool(
                function.getName(), function.getDescription(), StructText.of(function.getParameters()));
    }

    private static ConversationMessage message(DaprAiProtos.ConversationMessage message) {
        return switch (message.getMessageTypesCase()) {
            case OF_DEVELOPER ->
                plain(
                        Role.DEVELOPER,
                        message.getOfDeveloper().getName(),
                        message.getOfDeveloper().getContentList());
            case OF_SYSTEM ->
                plain(
                        Role.SYSTEM,
                        message.getOfSystem().getName(),
                        message.getOfSystem().getContentList());
            case OF_USER ->
                plain(
                        Role.USER,
                        message.getOfUser().getName(),
                        message.getOfUser().getContentList());
            case OF_ASSISTANT -> assistant(message.getOfAssistant());
            case OF_TOOL -> toolResult(message.getOfTool());
            case MESSAGETYPES_NOT_SET ->
                throw new IllegalArgumentException("message type cannot be nil"
                        + " (expected: ofUser, ofSystem, ofDeveloper, ofAssistant or ofTool in each message)");
        };
    }

    private static ConversationMessage plain(Role role, String name, List<ConversationMessageContent> content) {
        return new ConversationMessage(role, parts(content), orNull(name), List.of(), null);
    }

    private static ConversationMessage assistant(ConversationMessageOfAssistant message) {
        List<ToolCall> calls = message.getToolCallsList().stream()
                .map(ConversationPrompts::toolCall)
                .toList();
        return new ConversationMessage(
                Role.ASSISTANT, parts(message.getContentList()), orNull(message.getName()), calls, null);
    }

    private static ToolCall toolCall(ConversationToolCalls call) {
        if (!call.hasFunction()) {
            throw new IllegalArgumentException("tool types cannot be nil (expected: a function in each tool call)");
        }
        return new ToolCall(
                call.getId(), call.getFunction().getName(), call.getFunction().getArguments());
    }

    private static ConversationMessage toolResult(ConversationMessageOfTool message) {
        return new ConversationMessage(
                Role.TOOL, parts(message.getContentList()), message.getName(), List.of(), message.getToolId());
    }

    private static List<String> parts(List<ConversationMessageContent> content) {
        return content.stream().map(ConversationMessageContent::getText).toList();
    }

    private static @Nullable String orNull(String name) {
        return name.isEmpty() ? null : name;
    }
}
