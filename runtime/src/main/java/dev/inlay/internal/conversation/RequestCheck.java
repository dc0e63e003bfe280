package dev.inlay.internal.conversation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.internal.json.JsonText;
import java.util.List;

/** Finds the faults of a request that every service would refuse. The messages quote no prompt. */
final class RequestCheck {

    private RequestCheck() {}

    /** @throws IllegalArgumentException for the first fault */
    static void check(ConversationRequest request) {
        for (ConversationTool tool : request.tools()) {
            checkSchema(tool.parameters(), "the schema of the tool '" + tool.name() + "'");
        }
        String schema = request.responseSchema();
        if (schema != null) {
            checkSchema(schema, "the response schema");
        }
        String choice = request.toolChoice();
        if (choice != null) {
            checkChoice(
                    choice, request.tools().stream().map(ConversationTool::name).toList());
        }
    }

    private static void checkSchema(String schema, String subject) {
        if (!schema.stripLeading().startsWith("{") || !JsonText.isDocument(schema.getBytes(UTF_8))) {
            throw new IllegalArgumentException(
                    subject + " is not a JSON object (expected: a JSON Schema, as {\"type\": \"object\"})");
        }
    }

    private static void checkChoice(String choice, List<String> tools) {
        boolean isValid = switch (choice) {
            case "auto", "none" -> true;
            case "required" -> !tools.isEmpty();
            default -> tools.contains(choice);
        };
        if (!isValid) {
            throw new IllegalArgumentException("the tool choice '" + choice + "' matches no tool (expected: "
                    + (tools.isEmpty() ? "tools in the request" : "auto, none, required, or one of " + tools) + ")");
        }
    }
}
