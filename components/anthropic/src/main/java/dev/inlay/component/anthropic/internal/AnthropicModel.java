package dev.inlay.component.anthropic.internal;

import com.anthropic.client.AnthropicClientAsyncImpl;
import com.anthropic.core.ClientOptions;
import com.anthropic.core.LogLevel;
import com.anthropic.core.RequestOptions;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.internal.network.conversation.Exchange;
import dev.inlay.internal.network.conversation.ModelService;
import dev.inlay.internal.network.conversation.OptionalParameters;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A model behind Anthropic's Messages API. */
final class AnthropicModel implements LanguageModel {

    private final MessagesSettings settings;
    private final ModelService service;
    private final OptionalParameters parameters = new OptionalParameters();
    private volatile @Nullable ClientOptions options;

    AnthropicModel(MessagesSettings settings, TimeSource time) {
        this.settings = settings;
        this.service = new ModelService(settings.endpoint(), settings.key(), time);
    }

    @Override
    public Mono<Void> init() {
        return service.open(() -> options = options());
    }

    /** Takes nothing from the environment, which can make the SDK write prompts into logs and traces. */
    private ClientOptions options() {
        return ClientOptions.builder()
                .httpClient(SdkTransport.NONE)
                .sleeper(SdkTransport.NONE)
                .completionExecutor(Runnable::run)
                .streamHandlerExecutor(Runnable::run)
                .maxRetries(0)
                .logLevel(LogLevel.OFF)
                .openTelemetry(false)
                .baseUrl(settings.endpoint().toString())
                .putHeader("x-api-key", settings.key())
                .putHeader("anthropic-version", "2023-06-01")
                .build();
    }

    @Override
    public Mono<ConversationResponse> converse(ConversationRequest request) {
        return parameters
                .send(
                        MessagesRequest.optionalParameters(request),
                        omitted -> service.call(
                                request, exchange -> send(new MessagesRequest(request, omitted), exchange)))
                .onErrorMap(
                        RejectedPromptException.class,
                        rejection -> settings.model().equals(MessagesSettings.DEFAULT_MODEL)
                                ? ModelService.withAdviceOnDefault(rejection, settings.model())
                                : rejection);
    }

    private CompletableFuture<ConversationResponse> send(MessagesRequest request, Exchange exchange) {
        // The SDK would add a version to the path, which the endpoint has already.
        SdkTransport transport = new SdkTransport(
                (url, headers, body) -> exchange.post(settings.endpoint() + "/messages", headers, body));
        // Without a timeout the SDK refuses a high limit of tokens. The service enforces its own.
        RequestOptions unlimited =
                RequestOptions.builder().timeout(Duration.ZERO).build();
        return new AnthropicClientAsyncImpl(
                        Objects.requireNonNull(options, "the component has been initialised").toBuilder()
                                .httpClient(transport)
                                .build())
                .messages()
                .withRawResponse()
                .create(request.params(settings), unlimited)
                .thenApply(response -> MessagesResponses.read(response.body(), settings.model(), request.answerTool())
                        .orElseThrow(() -> service.unreadable("Anthropic's Messages API")));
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
