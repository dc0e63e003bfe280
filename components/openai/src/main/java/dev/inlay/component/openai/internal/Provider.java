package dev.inlay.component.openai.internal;

import org.jspecify.annotations.Nullable;

/** The services with OpenAI's Chat Completions API, and Dapr's defaults for them. */
enum Provider {
    OPENAI("OPENAI_MODEL", "gpt-5-nano", "https://api.openai.com/v1"),
    AZURE("AZURE_OPENAI_MODEL", "gpt-4.1-nano", ""),
    OLLAMA("OLLAMA_MODEL", "llama3.2:latest", "http://localhost:11434/v1"),
    DEEPSEEK(null, "deepseek-chat", "https://api.deepseek.com"),
    MISTRAL("MISTRAL_MODEL", "open-mistral-7b", "https://api.mistral.ai/v1"),
    HUGGINGFACE(
            "HUGGINGFACE_MODEL",
            "deepseek-ai/DeepSeek-R1-Distill-Qwen-32B",
            "https://router.huggingface.co/hf-inference/models/{model}/v1");

    final @Nullable String modelVariable;
    final String defaultModel;
    final String defaultEndpoint;

    Provider(@Nullable String modelVariable, String defaultModel, String defaultEndpoint) {
        this.modelVariable = modelVariable;
        this.defaultModel = defaultModel;
        this.defaultEndpoint = defaultEndpoint;
    }

    /** Whether the service knows the whole API. The others know its older parts. */
    boolean isOpenAi() {
        return this == OPENAI || this == AZURE;
    }
}
