package dev.inlay.internal.conversation;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.conversation.RejectedPromptException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the metadata fields that all services have. No message shows a key, or a URL, which may contain one. */
public final class ModelSettings {

    private static final Logger LOG = LoggerFactory.getLogger(ModelSettings.class);
    private static final Pattern KEY = Pattern.compile("\\p{Graph}+");

    private ModelSettings() {}

    /** Null if the field is missing or blank. */
    public static @Nullable String field(ComponentMetadata metadata, String name) {
        return stripped(metadata.find(name));
    }

    /** Null if the environment variable is missing or blank. */
    public static @Nullable String variable(String name) {
        return stripped(System.getenv(name));
    }

    private static @Nullable String stripped(@Nullable String value) {
        return value == null || value.isBlank() ? null : value.strip();
    }

    /** The environment variable wins over the field, as in Dapr. */
    public static String model(ComponentMetadata metadata, @Nullable String variable, String defaultModel) {
        String model = variable == null ? null : variable(variable);
        String ofField = field(metadata, "model");
        if (model != null && ofField != null && !model.equals(ofField) && !metadata.isDefaulted("model")) {
            LOG.warn(
                    "The environment variable {} replaces the configured model {} with {} (cure: unset the variable)",
                    variable,
                    ofField,
                    model);
        }
        return model != null ? model : Objects.requireNonNullElse(ofField, defaultModel);
    }

    /** Only the manifest gives a key: one from the environment might belong to another service than the endpoint. */
    public static String key(ComponentMetadata metadata) {
        String key = field(metadata, "key");
        if (key == null || !KEY.matcher(key).matches()) {
            throw new InvalidComponentException(
                    "key is not an API key (expected: visible ASCII characters without spaces)");
        }
        return key;
    }

    /** Null if the field is missing or 0. */
    public static @Nullable Integer maxTokens(ComponentMetadata metadata) {
        int maxTokens = metadata.number("maxTokens", 0);
        if (maxTokens < 0) {
            throw new InvalidComponentException("maxTokens is " + maxTokens + " (expected: 1 or more)");
        }
        return maxTokens == 0 ? null : maxTokens;
    }

    /** @param own the parameters that come from a request or from another field */
    public static Map<String, Object> extraParameters(ComponentMetadata metadata, List<String> own) {
        String text = Objects.requireNonNullElse(field(metadata, "extraParameters"), "{}");
        try {
            Map<String, Object> parameters = JsonObjects.parse(text, "extraParameters");
            if (own.stream().noneMatch(parameters::containsKey)) {
                return parameters;
            }
        } catch (RejectedPromptException e) {
            throw new InvalidComponentException(
                    "extraParameters is not a JSON object (expected: such as {\"service_tier\": \"auto\"})");
        }
        throw new InvalidComponentException(
                "extraParameters has a parameter that Inlay sets (expected: none of " + String.join(", ", own) + ")");
    }

    /** The URL without a slash at its end. */
    public static URI endpoint(String text) {
        try {
            URI url = new URI(text.replaceFirst("/+$", ""));
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (isHttp
                    && url.getRawAuthority() != null
                    && !url.getRawAuthority().contains("@")
                    && url.getRawQuery() == null
                    && url.getRawFragment() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            throw invalidEndpoint();
        }
        throw invalidEndpoint();
    }

    private static InvalidComponentException invalidEndpoint() {
        return new InvalidComponentException("endpoint is not a base URL (expected: http:// or https://, a host and"
                + " perhaps a path, without a user or a query, such as https://llm.example.com/v1)");
    }
}
