package dev.inlay.component.anthropic.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.anthropic.models.messages.CacheControlEphemeral;
import com.anthropic.models.messages.ContentBlockParam;
import com.anthropic.models.messages.MessageCreateParams;
import com.anthropic.models.messages.TextBlockParam;
import com.anthropic.models.messages.ToolResultBlockParam;
import com.anthropic.models.messages.ToolUseBlockParam;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.JsonObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/** Translates messages: instructions stand apart, the user and the model take turns, and the results of tools are the user's. */
final class Turns {

    private static final Pattern CALL_ID = Pattern.compile("[\\w-]+");

    private record Turn(boolean isUser, List<ContentBlockParam> blocks) {}

    private final List<TextBlockParam> system = new ArrayList<>();
    private final List<Turn> turns = new ArrayList<>();

    Turns(List<ConversationMessage> messages) {
        messages.forEach(this::add);
        if (turns.isEmpty()) {
            // The API needs a turn.
            system.forEach(text -> add(true, ContentBlockParam.ofText(text)));
            system.clear();
        }
        if (turns.isEmpty()) {
            throw new RejectedPromptException("all messages are blank (expected: some text)");
        }
    }

    private void add(ConversationMessage message) {
        if (message.role() == Role.TOOL) {
            add(
                    true,
                    ContentBlockParam.ofToolResult(ToolResultBlockParam.builder()
                            .toolUseId(callId(Objects.requireNonNullElse(message.toolCallId(), "")))
                            .content(message.text())
                            .build()));
            return;
        }
        // The API refuses a blank block.
        if (!message.text().isBlank()) {
            TextBlockParam text = TextBlockParam.builder().text(message.text()).build();
            // Otherwise a late instruction would leave the model's turn as the last one, which newer models refuse.
            boolean hasAnswer = turns.stream().limit(2).anyMatch(turn -> !turn.isUser());
            if (message.role() == Role.SYSTEM || (message.role() == Role.DEVELOPER && !hasAnswer)) {
                system.add(text);
            } else {
                add(message.role() != Role.ASSISTANT, ContentBlockParam.ofText(text));
            }
        }
        for (ToolCall call : message.toolCalls()) {
            Map<String, Object> input = call.arguments().isBlank()
                    ? Map.of()
                    : JsonObjects.parse(call.arguments(), "the arguments of the call of " + call.name());
            add(
                    false,
                    ContentBlockParam.ofToolUse(ToolUseBlockParam.builder()
                            .id(callId(call.id()))
                            .name(call.name())
                            .input(ToolUseBlockParam.Input.builder()
                                    .additionalProperties(SdkJson.withNulls(input))
                                    .build())
                            .build()));
        }
    }

    private void add(boolean isUser, ContentBlockParam block) {
        if (turns.isEmpty() || last(turns).isUser() != isUser) {
            turns.add(new Turn(isUser, new ArrayList<>()));
        }
        last(turns).blocks().add(block);
    }

    private static String callId(String id) {
        return CALL_ID.matcher(id).matches()
                ? id
                : UUID.nameUUIDFromBytes(id.getBytes(UTF_8)).toString();
    }

    /** Marks the end of the instructions, which other conversations share, and the end of this conversation. */
    void cache(CacheControlEphemeral control) {
        if (!system.isEmpty()) {
            system.set(
                    system.size() - 1,
                    last(system).toBuilder().cacheControl(control).build());
        }
        List<ContentBlockParam> blocks = last(turns).blocks();
        blocks.set(blocks.size() - 1, cached(last(blocks), control));
    }

    private static ContentBlockParam cached(ContentBlockParam block, CacheControlEphemeral control) {
        if (block.isText()) {
            return ContentBlockParam.ofText(
                    block.asText().toBuilder().cacheControl(control).build());
        } else if (block.isToolUse()) {
            return ContentBlockParam.ofToolUse(
                    block.asToolUse().toBuilder().cacheControl(control).build());
        }
        return ContentBlockParam.ofToolResult(
                block.asToolResult().toBuilder().cacheControl(control).build());
    }

    void addTo(MessageCreateParams.Builder params) {
        if (!system.isEmpty()) {
            params.systemOfTextBlockParams(system);
        }
        for (Turn turn : turns) {
            if (turn.isUser()) {
                params.addUserMessageOfContentBlockParams(turn.blocks());
            } else {
                params.addAssistantMessageOfContentBlockParams(turn.blocks());
            }
        }
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }
}
