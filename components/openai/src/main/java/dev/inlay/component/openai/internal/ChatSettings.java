package dev.inlay.component.openai.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.conversation.ModelSettings;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The metadata of a component, with the environment and the defaults applied. */
record ChatSettings(
        Provider provider,
        URI endpoint,
        String key,
        String model,
        @Nullable String apiVersion,
        @Nullable String organization,
        @Nullable Integer maxTokens,
        Map<String, Object> extraParameters) {

    /** The parameters that come from a request or from another field. */
    private static final List<String> OWN_PARAMETERS = List.of(
            "model",
            "messages",
            "tools",
            "tool_choice",
            "response_format",
            "temperature",
            "max_tokens",
            "max_completion_tokens",
            "stream");

    /** Ollama needs no key, but the SDK does. */
    private static final String NO_KEY = "ollama";

    static ChatSettings of(Provider type, ComponentMetadata metadata) {
        Provider provider = type == Provider.OPENAI && isAzure(metadata) ? Provider.AZURE : type;
        String model = ModelSettings.model(metadata, provider.modelVariable, provider.defaultModel);
        boolean hasNoKey = provider == Provider.OLLAMA && ModelSettings.field(metadata, "key") == null;
        return new ChatSettings(
                provider,
                endpoint(provider, metadata, model),
                hasNoKey ? NO_KEY : ModelSettings.key(metadata),
                model,
                provider == Provider.AZURE ? ModelSettings.field(metadata, "apiVersion") : null,
                provider == Provider.OPENAI ? ModelSettings.variable("OPENAI_ORGANIZATION") : null,
                maxTokens(provider, metadata),
                ModelSettings.extraParameters(metadata, OWN_PARAMETERS));
    }

    /** Only DeepSeek refuses an invalid limit. Releases accepted any text for the other types, so their manifests must still start. */
    private static @Nullable Integer maxTokens(Provider provider, ComponentMetadata metadata) {
        if (provider == Provider.DEEPSEEK) {
            return ModelSettings.maxTokens(metadata);
        }
        try {
            return ModelSettings.maxTokens(metadata);
        } catch (InvalidComponentException | NumberFormatException | ArithmeticException invalid) {
            LoggerFactory.getLogger(ChatSettings.class)
                    .warn("maxTokens of a conversation component has no effect (expected: a whole number, 1 or more)");
            return null;
        }
    }

    private static boolean isAzure(ComponentMetadata metadata) {
        String apiType = Objects.requireNonNullElse(ModelSettings.field(metadata, "apiType"), "openai");
        if (apiType.matches("(?i)open_?ai")) {
            if (ModelSettings.field(metadata, "apiVersion") != null) {
                LoggerFactory.getLogger(ChatSettings.class)
                        .warn("apiVersion of conversation.openai has no effect unless apiType is azure");
            }
            return false;
        } else if (!apiType.equalsIgnoreCase("azure")) {
            // A misspelt type must not send Azure's key to OpenAI.
            throw new InvalidComponentException("apiType is '" + apiType + "' (expected: openai or azure)");
        } else if (ModelSettings.field(metadata, "endpoint") == null
                || ModelSettings.field(metadata, "apiVersion") == null) {
            throw new InvalidComponentException(
                    "apiType azure needs the fields endpoint and apiVersion (expected: such as"
                            + " https://NAME.openai.azure.com and 2025-01-01-preview)");
        }
        return true;
    }

    private static URI endpoint(Provider provider, ComponentMetadata metadata, String model) {
        String text = ModelSettings.field(metadata, "endpoint");
        if (text == null && provider == Provider.OPENAI) {
            text = ModelSettings.variable("OPENAI_BASE_URL");
            text = text != null ? text : ModelSettings.variable("OPENAI_API_BASE");
        }
        if (text == null) {
            text = provider.defaultEndpoint.replace(
                    "{model}", URLEncoder.encode(model, UTF_8).replace("%2F", "/"));
        }
        URI endpoint = ModelSettings.endpoint(text);
        boolean needsVersion = provider == Provider.OLLAMA || provider == Provider.MISTRAL;
        return needsVersion && endpoint.getRawPath().isEmpty() ? URI.create(endpoint + "/v1") : endpoint;
    }

    /** Azure's versions are dates, and know the newer parameter since September 2024. */
    boolean knowsMaxCompletionTokens() {
        return provider.isOpenAi() && (apiVersion == null || apiVersion.compareTo("2024-09") > 0);
    }

    @Override
    public String toString() {
        return provider + " " + model;
    }
}
