package dev.inlay.component.openai.internal;

import dev.inlay.conversation.ConversationRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The options of a request that mean the same in both of OpenAI's APIs. */
record GenerationOptions(ChatSettings settings, ConversationRequest request) {

    static final String RETENTION = "prompt_cache_retention";

    private static final String TEMPERATURE = "temperature";

    /** OpenAI's reasoning models, which refuse a temperature while they reason. */
    private static final Pattern REASONING_MODEL = Pattern.compile("o\\d(-.*)?|gpt-[5-9].*");

    /** The longest time for which OpenAI caches a prompt without being asked. */
    private static final Duration USUAL_RETENTION = Duration.ofHours(1);

    /** The parameters that are left out if the model refuses them. */
    Set<String> optionalParameters() {
        Set<String> optional = new HashSet<>();
        // Dapr's SDKs send 0 if the program has set no temperature.
        if (Objects.equals(temperature(Set.of()), 0.0)) {
            optional.add(TEMPERATURE);
        }
        if (retention(Set.of()) != null) {
            optional.add(RETENTION);
        }
        return optional;
    }

    @Nullable Double temperature(Set<String> omitted) {
        boolean reasons = REASONING_MODEL.matcher(settings.model()).matches()
                && !"none".equals(settings.extraParameters().get("reasoning_effort"));
        return reasons || omitted.contains(TEMPERATURE) ? null : request.temperature();
    }

    @Nullable Integer maxTokens() {
        return request.maxTokens() != null ? request.maxTokens() : settings.maxTokens();
    }

    /** The value of {@link #RETENTION}; null if the usual one is enough. */
    @Nullable String retention(Set<String> omitted) {
        Duration retention = request.promptCacheRetention();
        boolean isLong = retention != null && retention.compareTo(USUAL_RETENTION) > 0;
        return isLong && settings.provider().isOpenAi() && !omitted.contains(RETENTION) ? "24h" : null;
    }
}
