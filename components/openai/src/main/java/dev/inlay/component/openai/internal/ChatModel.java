package dev.inlay.component.openai.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.openai.azure.AzureOpenAIServiceVersion;
import com.openai.azure.AzureUrlPathMode;
import com.openai.azure.credential.AzureApiKeyCredential;
import com.openai.client.OpenAIClientAsync;
import com.openai.client.OpenAIClientAsyncImpl;
import com.openai.core.ClientOptions;
import com.openai.core.LogLevel;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.internal.network.conversation.Exchange;
import dev.inlay.internal.network.conversation.ModelService;
import dev.inlay.internal.network.conversation.OptionalParameters;
import dev.inlay.time.TimeSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A model behind OpenAI's Chat Completions API, or behind its Responses API if the service refers to that. */
final class ChatModel implements LanguageModel {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** What a rejection contains that refers to the Responses API. It is remembered like a parameter that the model refuses. */
    private static final String NEEDS_RESPONSES = "v1/responses";

    private final ChatSettings settings;
    private final ModelService service;
    private final OptionalParameters withoutTools = new OptionalParameters();

    /** Apart, because most models need the Responses API only for tools. */
    private final OptionalParameters withTools = new OptionalParameters();

    private volatile @Nullable ClientOptions options;

    ChatModel(ChatSettings settings, TimeSource time) {
        this.settings = settings;
        this.service = new ModelService(settings.endpoint(), settings.key(), time);
    }

    @Override
    public Mono<Void> init() {
        return service.open(() -> options = options());
    }

    /** Takes nothing from the environment, which has the settings of OpenAI, and can make the SDK log prompts. */
    private ClientOptions options() {
        ClientOptions.Builder builder = ClientOptions.builder()
                .httpClient(SdkTransport.NONE)
                .sleeper(SdkTransport.NONE)
                .streamHandlerExecutor(Runnable::run)
                .maxRetries(0)
                .logLevel(LogLevel.OFF)
                .disableTelemetry(true)
                .baseUrl(settings.endpoint().toString())
                .organization(settings.organization());
        String apiVersion = settings.apiVersion();
        if (apiVersion == null) {
            // In this mode the SDK leaves the URL as it is, whatever its host.
            return builder.azureUrlPathMode(AzureUrlPathMode.UNIFIED)
                    .apiKey(settings.key())
                    .build();
        }
        return builder.azureUrlPathMode(AzureUrlPathMode.LEGACY)
                .azureServiceVersion(AzureOpenAIServiceVersion.fromString(apiVersion))
                .credential(AzureApiKeyCredential.create(settings.key()))
                .build();
    }

    @Override
    public Mono<ConversationResponse> converse(ConversationRequest request) {
        Set<String> optional = new HashSet<>(new GenerationOptions(settings, request).optionalParameters());
        if (settings.provider().isOpenAi()) {
            optional.add(NEEDS_RESPONSES);
        }
        return (request.tools().isEmpty() ? withoutTools : withTools)
                .send(optional, omitted -> service.call(request, exchange -> send(request, omitted, exchange)))
                .onErrorMap(
                        RejectedPromptException.class,
                        rejection -> hasDefaultOfService()
                                ? ModelService.withAdviceOnDefault(rejection, settings.model())
                                : rejection);
    }

    private CompletableFuture<ConversationResponse> send(
            ConversationRequest request, Set<String> omitted, Exchange exchange) {
        if (omitted.contains(NEEDS_RESPONSES)) {
            ResponsesRequest responses = new ResponsesRequest(settings, request);
            return exchange.post(responses.url(), responses.headers(), responses.without(omitted))
                    .thenApply(body ->
                            answer(request, ResponsesOutput.read(tree(new ByteArrayInputStream(body))), "Responses"));
        }
        OpenAIClientAsync client = new OpenAIClientAsyncImpl(
                Objects.requireNonNull(options, "the component has been initialised").toBuilder()
                        .httpClient(new SdkTransport(exchange))
                        .build());
        return client.chat()
                .completions()
                .withRawResponse()
                .create(new ChatRequest(settings, request).without(omitted))
                .thenApply(response -> answer(request, ChatResponses.read(tree(response.body())), "Chat Completions"));
    }

    private static JsonNode tree(InputStream body) {
        try {
            return JSON.readTree(body);
        } catch (IOException e) {
            // Its message quotes the body.
            return JSON.missingNode();
        }
    }

    private ConversationResponse answer(ConversationRequest request, Optional<ModelOutput> output, String api) {
        return output.orElseThrow(() -> service.unreadable("OpenAI's " + api + " API"))
                .response(settings.model(), new GenerationOptions(settings, request).maxTokens());
    }

    /** Ollama's default is not retired, but only missing. */
    private boolean hasDefaultOfService() {
        return settings.model().equals(settings.provider().defaultModel) && settings.provider() != Provider.OLLAMA;
    }

    @Override
    public String address() {
        return service.address();
    }

    @Override
    public Mono<Void> close() {
        return service.close();
    }
}
