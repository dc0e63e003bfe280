package dev.inlay.internal.conversation;

import dev.inlay.conversation.BlockingConversationClient;
import dev.inlay.conversation.ConversationClient;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.conversation.internal.ModelFailure;
import dev.inlay.error.ConversationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Calls language models for applications and both APIs: validates a request, scrubs it, looks into the response cache, calls the model
 * under its resiliency policy, and scrubs the response. Thread-safe.
 */
public final class Conversations implements ConversationClient {

    private static final ComponentClient.Rules<LanguageModel> RULES = new ComponentClient.Rules<>(
            LanguageModel.class,
            ConversationBlock.OBSERVATION,
            ComponentKind.CONVERSATION,
            (name, isConfigured, cause) ->
                    new InlayException(ConversationError.NOT_FOUND, ConversationError.NOT_FOUND.text(name), cause),
            RejectedPromptException.class::isInstance);

    private final ComponentClient<LanguageModel> models;
    private final TimeSource time;
    private final ResponseCache cache;

    /** @param scrubbed the positions of the messages to scrub, for a request that does not scrub all */
    public record Prompt(ConversationRequest request, Set<Integer> scrubbed) {}

    Conversations(ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry, TimeSource time) {
        this.models = new ComponentClient<>(components, policies, telemetry, RULES);
        this.time = time;
        this.cache = new ResponseCache(time);
    }

    @Override
    public Mono<ConversationResponse> converse(String component, ConversationRequest request) {
        return send(component, () -> new Prompt(request, Set.of()))
                .onErrorMap(error -> CallerErrors.explain(error, "ask the language model '" + component + "'"));
    }

    /**
     * Fails with Dapr's texts.
     *
     * @param source is asked once the component is known to exist; throws {@link IllegalArgumentException} for an invalid request
     */
    public Mono<ConversationResponse> send(String component, Supplier<Prompt> source) {
        UnaryOperator<Throwable> failure = error -> new ModelFailure(component, error);
        return Mono.defer(() -> {
            models.find(component);
            Prompt prompt = checked(component, source);
            // The text of a refusal may quote the prompt, so it bypasses the observation, whose errors go to traces and
            // logs.
            AtomicReference<@Nullable Throwable> refusal = new AtomicReference<>();
            return models.call(
                            component,
                            "converse",
                            failure,
                            model -> answer(model, prompt)
                                    .onErrorMap(RejectedPromptException.class, original -> {
                                        refusal.set(original);
                                        return new RejectedPromptException("the service has refused the request");
                                    })
                                    .onErrorMap(failure))
                    .onErrorMap(error -> {
                        Throwable original = refusal.get();
                        return original == null ? error : failure.apply(original);
                    });
        });
    }

    private Mono<ConversationResponse> answer(ComponentClient<LanguageModel>.ReadyComponent model, Prompt prompt) {
        return scrubbed(prompt)
                .flatMap(request -> cached(model, request))
                .flatMap(response -> prompt.request().scrubsResponse() ? scrubbed(response) : Mono.just(response));
    }

    private static Prompt checked(String component, Supplier<Prompt> source) {
        try {
            Prompt prompt = source.get();
            if (prompt.request().messages().isEmpty()) {
                throw InlayException.of(ConversationError.MISSING_INPUTS, component);
            }
            RequestCheck.check(prompt.request());
            return prompt;
        } catch (IllegalArgumentException e) {
            ConversationError code = ConversationError.INVALID_PARAMETERS;
            throw new InlayException(code, code.text(component) + ": " + ErrorMessages.of(e), e);
        }
    }

    private Mono<ConversationResponse> cached(
            ComponentClient<LanguageModel>.ReadyComponent model, ConversationRequest request) {
        Mono<ConversationResponse> call = Mono.defer(() -> model.attempt(() ->
                        model.component().converse(request).doOnNext(response -> checkNotEmpty(request, response))))
                .single();
        Duration ttl = model.context().metadata().duration(ConversationBlock.CACHE_TTL, Duration.ZERO);
        if (ttl.isZero() || ttl.isNegative()) {
            return call;
        }
        return Mono.justOrEmpty(cache.get(model.component(), request))
                .switchIfEmpty(call.doOnNext(response -> cache.put(model.component(), request, response, ttl)));
    }

    /** Some models answer with nothing when they must call a tool. As in Dapr, a policy can retry that. */
    private static void checkNotEmpty(ConversationRequest request, ConversationResponse response) {
        if ("required".equals(request.toolChoice())
                && response.toolCalls().isEmpty()
                && response.text().isEmpty()) {
            throw new IllegalStateException("the model has answered with neither text nor the required tool call");
        }
    }

    private Mono<ConversationRequest> scrubbed(Prompt prompt) {
        ConversationRequest request = prompt.request();
        if (!request.scrubsPrompt() && prompt.scrubbed().isEmpty()) {
            return Mono.just(request);
        }
        List<ConversationMessage> messages = request.messages();
        return offEventLoop(() -> request.withMessages(IntStream.range(0, messages.size())
                .mapToObj(i -> request.scrubsPrompt() || prompt.scrubbed().contains(i)
                        ? PersonalData.scrub(messages.get(i))
                        : messages.get(i))
                .toList()));
    }

    private Mono<ConversationResponse> scrubbed(ConversationResponse response) {
        return offEventLoop(() -> new ConversationResponse(
                PersonalData.scrub(response.message()), response.finishReason(), response.model(), response.usage()));
    }

    /** Scrubbing a prompt of megabytes can take seconds. */
    private <T> Mono<T> offEventLoop(Callable<T> work) {
        return time.track(
                () -> "the scrubbing of personal data",
                Mono.fromCallable(work).subscribeOn(Schedulers.boundedElastic()));
    }

    void clearCache() {
        cache.clear();
    }

    @Override
    public BlockingConversationClient blocking() {
        return new DefaultBlockingConversationClient(this);
    }
}
