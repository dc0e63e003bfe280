package dev.inlay.component.local.internal.conversation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.TokenUsage;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** Answers exactly as Dapr's component does, because the tests of Dapr's SDKs and of their users compare the text. */
final class EchoModel implements LanguageModel {

    private static final Pattern WORD = Pattern.compile("\\P{IsWhite_Space}+");

    private final int maxTokens;

    /** @param maxTokens the most words of an answer, unless its request has a limit */
    EchoModel(int maxTokens) {
        this.maxTokens = maxTokens;
    }

    @Override
    public Mono<ConversationResponse> converse(ConversationRequest request) {
        return Mono.fromSupplier(() -> {
            String text = request.messages().stream().flatMap(EchoModel::lines).collect(Collectors.joining("\n"));
            List<MatchResult> words = WORD.matcher(text).results().toList();
            int limit = Math.min(words.size(), Objects.requireNonNullElse(request.maxTokens(), maxTokens));
            boolean isCut = limit < words.size();
            ConversationResponse plain = ConversationResponse.of(
                    isCut ? text.substring(0, words.get(limit - 1).end()) : text, toolCalls(request));
            return new ConversationResponse(
                    plain.message(),
                    isCut && plain.toolCalls().isEmpty() ? ConversationResponse.LENGTH : plain.finishReason(),
                    null,
                    new TokenUsage(words.size(), limit, 0, 0));
        });
    }

    private static Stream<String> lines(ConversationMessage message) {
        if (message.role() != ConversationMessage.Role.TOOL) {
            return message.parts().stream();
        }
        String source = "Tool Response for tool ID '%s' with name '%s': "
                .formatted(Objects.toString(message.toolCallId(), ""), Objects.toString(message.name(), ""));
        return message.parts().stream().map(source::concat);
    }

    /** One call of each tool, and then the calls in the messages. */
    private static ToolCall[] toolCalls(ConversationRequest request) {
        List<ToolCall> calls = new ArrayList<>();
        for (ConversationTool tool : request.tools()) {
            calls.add(new ToolCall(String.valueOf(calls.size()), tool.name(), parameterNames(tool)));
        }
        request.messages().forEach(message -> calls.addAll(message.toolCalls()));
        return calls.toArray(ToolCall[]::new);
    }

    private static String parameterNames(ConversationTool tool) {
        byte[] properties = JsonText.fields(tool.parameters().getBytes(UTF_8)).get("properties");
        if (properties != null && properties[0] != '{') {
            throw new RejectedPromptException(
                    "the properties of the tool '" + tool.name() + "' are not valid (expected: a JSON object)");
        }
        return properties == null
                ? ""
                : String.join(",", new TreeSet<>(JsonText.fields(properties).keySet()));
    }
}
