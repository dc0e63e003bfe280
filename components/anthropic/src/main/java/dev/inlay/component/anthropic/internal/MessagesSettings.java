package dev.inlay.component.anthropic.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.conversation.ModelSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The metadata of a component, with the environment and the defaults applied. */
record MessagesSettings(URI endpoint, String key, String model, int maxTokens, Map<String, Object> extraParameters) {

    static final String DEFAULT_MODEL = "claude-sonnet-4-20250514";
    static final int DEFAULT_MAX_TOKENS = 2048;

    private static final String DEFAULT_ENDPOINT = "https://api.anthropic.com/v1";

    /** The parameters that come from a request or from another field. */
    private static final List<String> OWN_PARAMETERS =
            List.of("model", "messages", "system", "tools", "tool_choice", "temperature", "max_tokens", "stream");

    static MessagesSettings of(ComponentMetadata metadata) {
        return new MessagesSettings(
                endpoint(metadata),
                ModelSettings.key(metadata),
                ModelSettings.model(metadata, "ANTHROPIC_MODEL", DEFAULT_MODEL),
                Objects.requireNonNullElse(ModelSettings.maxTokens(metadata), DEFAULT_MAX_TOKENS),
                ModelSettings.extraParameters(metadata, OWN_PARAMETERS));
    }

    /** The URL below which {@code messages} is. Dapr's endpoints have the version, and those of Anthropic's SDKs do not. */
    private static URI endpoint(ComponentMetadata metadata) {
        String apiType = Objects.requireNonNullElse(ModelSettings.field(metadata, "apiType"), "anthropic");
        String text = ModelSettings.field(metadata, "endpoint");
        if (!apiType.matches("(?i)anthropic|foundry")) {
            throw new InvalidComponentException("apiType is '" + apiType + "' (expected: anthropic or foundry)");
        } else if (text == null && apiType.equalsIgnoreCase("foundry")) {
            throw new InvalidComponentException("apiType foundry needs the field endpoint (expected: such as"
                    + " https://NAME.services.ai.azure.com/anthropic/v1)");
        }
        URI endpoint = ModelSettings.endpoint(text == null ? DEFAULT_ENDPOINT : text);
        String path = endpoint.getRawPath();
        return path.isEmpty() || path.equals("/anthropic") ? URI.create(endpoint + "/v1") : endpoint;
    }

    /** Without the key. */
    @Override
    public String toString() {
        return model;
    }
}
