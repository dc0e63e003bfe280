package dev.inlay.component.openai.internal;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationMessage.Role;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.ToolCall;
import dev.inlay.internal.conversation.JsonObjects;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates a request into OpenAI's Responses API, where reasoning models can call tools. Without the SDK's classes for that API, which the
 * sidecar leaves out because of their size.
 */
record ResponsesRequest(ChatSettings settings, ConversationRequest request) {

    /** Azure has one path for all deployments. */
    String url() {
        String version = settings.apiVersion();
        return settings.endpoint()
                + (version == null
                        ? "/responses"
                        : "/openai/responses?api-version=" + URLEncoder.encode(version, StandardCharsets.UTF_8));
    }

    Map<String, List<String>> headers() {
        if (settings.apiVersion() != null) {
            return Map.of("api-key", List.of(settings.key()));
        }
        Map<String, List<String>> headers = new LinkedHashMap<>();
        headers.put("Authorization", List.of("Bearer " + settings.key()));
        Optional.ofNullable(settings.organization())
                .ifPresent(name -> headers.put("OpenAI-Organization", List.of(name)));
        return headers;
    }

    byte[] without(Set<String> omitted) {
        Map<String, Object> body = new LinkedHashMap<>(settings.extraParameters());
        // Unlike Chat Completions, this API would keep each conversation at OpenAI.
        body.putIfAbsent("store", false);
        body.put("model", settings.model());
        Optional.ofNullable(body.remove("reasoning_effort"))
                .ifPresent(effort -> nest(body, "reasoning", "effort", effort));
        Optional.ofNullable(body.remove("verbosity")).ifPresent(level -> nest(body, "text", "verbosity", level));
        body.put(
                "input",
                request.messages().stream().flatMap(ResponsesRequest::items).toList());
        addTools(body);
        addSchema(body);
        GenerationOptions options = new GenerationOptions(settings, request);
        Optional.ofNullable(options.temperature(omitted)).ifPresent(value -> body.put("temperature", value));
        Optional.ofNullable(options.maxTokens()).ifPresent(limit -> body.put("max_output_tokens", limit));
        Optional.ofNullable(options.retention(omitted)).ifPresent(time -> body.put(GenerationOptions.RETENTION, time));
        return JsonObjects.toBytes(body);
    }

    /** Sets a property of an object, and keeps the others that the extra parameters have given that object. */
    private static void nest(Map<String, Object> body, String parent, String name, Object value) {
        body.put(parent, JsonObjects.with(body.get(parent), name, value));
    }

    private static Stream<Map<String, String>> items(ConversationMessage message) {
        if (message.role() == Role.TOOL) {
            String call = Objects.requireNonNullElse(message.toolCallId(), "");
            return Stream.of(Map.of("type", "function_call_output", "call_id", call, "output", message.text()));
        }
        Map<String, String> text = new LinkedHashMap<>();
        text.put("role", message.role().name().toLowerCase(Locale.ROOT));
        text.put("content", message.text());
        if (message.role() == Role.ASSISTANT) {
            // Without the phase, a model may take its announcement of a call for its answer, and stop early.
            text.put("phase", message.toolCalls().isEmpty() ? "final_answer" : "commentary");
        }
        boolean hasOnlyCalls = message.text().isEmpty() && !message.toolCalls().isEmpty();
        return Stream.concat(
                hasOnlyCalls ? Stream.empty() : Stream.of(text),
                message.toolCalls().stream().map(ResponsesRequest::item));
    }

    private static Map<String, String> item(ToolCall call) {
        String arguments = call.arguments().isBlank() ? "{}" : call.arguments();
        return Map.of("type", "function_call", "call_id", call.id(), "name", call.name(), "arguments", arguments);
    }

    private void addTools(Map<String, Object> body) {
        if (request.tools().isEmpty()) {
            return;
        }
        body.put("tools", request.tools().stream().map(ResponsesRequest::tool).toList());
        String choice = request.toolChoice();
        if (choice != null) {
            body.put(
                    "tool_choice",
                    choice.matches("auto|none|required") ? choice : Map.of("type", "function", "name", choice));
        }
    }

    /** Without {@code strict: false}, this API makes every argument a required one. */
    private static Map<String, Object> tool(ConversationTool tool) {
        return Map.ofEntries(
                Map.entry("type", "function"),
                Map.entry("name", tool.name()),
                Map.entry("description", tool.description()),
                Map.entry("parameters", JsonObjects.parameters(tool)),
                Map.entry("strict", false));
    }

    private void addSchema(Map<String, Object> body) {
        String text = request.responseSchema();
        if (text != null) {
            ResponseSchema schema = ResponseSchema.of(text);
            Map<String, Object> format = Map.ofEntries(
                    Map.entry("type", "json_schema"),
                    Map.entry("name", schema.name()),
                    Map.entry("strict", schema.isStrict()),
                    Map.entry("schema", schema.keywords()));
            nest(body, "text", "format", format);
        }
    }
}
