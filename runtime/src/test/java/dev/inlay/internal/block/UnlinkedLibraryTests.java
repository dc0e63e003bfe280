package dev.inlay.internal.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.conversation.ConversationBlock;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** A component whose client library lacks a method fails whatever the runtime asks of it, and leaves no caller waiting. */
class UnlinkedLibraryTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String MESSAGE =
            "a library of the component cannot be loaded: java.lang.NoSuchMethodError: Client.send (cure: ";

    /** Where the error is thrown. */
    enum Place {
        ASSEMBLY,
        SCHEDULER,
        FUTURE,
        AFTER_A_FUTURE,
        BLOCKING_CALL,
        FUTURE_OF_A_LIBRARY;

        Mono<Void> call() {
            return switch (this) {
                case ASSEMBLY -> fail();
                case SCHEDULER -> Mono.defer(() -> fail()).subscribeOn(Schedulers.boundedElastic());
                case FUTURE -> Mono.fromFuture(later().thenRun(() -> fail().subscribe()));
                case AFTER_A_FUTURE -> Mono.fromFuture(later()).flatMap(value -> fail());
                case BLOCKING_CALL ->
                    ComponentCode.blocking(Place.class, () -> fail()).then();
                case FUTURE_OF_A_LIBRARY ->
                    ComponentCode.future(Place.class, () -> later().thenRun(() -> fail().subscribe()));
            };
        }

        private static CompletableFuture<String> later() {
            return new CompletableFuture<String>().completeOnTimeout("reply", 20, TimeUnit.MILLISECONDS);
        }

        private static Mono<Void> fail() {
            throw new NoSuchMethodError("Client.send");
        }
    }

    private record Model(Supplier<Mono<Void>> start, Place place) implements LanguageModel, ComponentFactory {

        @Override
        public String type() {
            return "conversation.unlinked";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return this;
        }

        @Override
        public Mono<Void> init() {
            return start.get();
        }

        @Override
        public Mono<Void> ping() {
            return place.call();
        }

        @Override
        public Mono<ConversationResponse> converse(ConversationRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Mono<Void> close() {
            return place.call();
        }
    }

    private static ComponentRegistry registry(Model model) {
        return ComponentRegistry.builder(new AppIdentity("app", ""), TimeSource.system(), JsonCodec.standard())
                .factories(List.of(model))
                .component("model", model.type(), "v1", Map.of(), "the test")
                .build();
    }

    private static ComponentRegistry started(Place place) {
        ComponentRegistry registry = registry(new Model(Mono::empty, place));
        registry.start().block(LIMIT);
        return registry;
    }

    @ParameterizedTest
    @EnumSource
    void theStartFailsWithoutASecondAttempt(Place place) {
        AtomicInteger attempts = new AtomicInteger();
        ComponentRegistry registry =
                registry(new Model(() -> attempts.incrementAndGet() == 1 ? place.call() : Mono.empty(), place));

        assertThatThrownBy(() -> registry.start().block(LIMIT))
                .hasMessageContaining(MESSAGE)
                .hasRootCauseInstanceOf(NoSuchMethodError.class);
        registry.close().block(LIMIT);
    }

    @ParameterizedTest
    @EnumSource
    void aCallAndAHealthCheckFail(Place place) {
        ComponentRegistry registry = started(place);
        ComponentClient<LanguageModel> client = new ComponentClient<>(
                registry,
                ResiliencyPolicies.none(),
                Telemetry.none(),
                new ComponentClient.Rules<>(
                        LanguageModel.class,
                        new ConversationBlock().observations().get(0),
                        ComponentKind.CONVERSATION,
                        (name, isConfigured, cause) -> new IllegalStateException(cause),
                        error -> false));
        Mono<Void> call =
                client.call("model", "converse", UnaryOperator.identity(), ready -> ready.attempt(place::call));

        assertThatThrownBy(() -> call.block(LIMIT)).hasMessageContaining(MESSAGE);
        assertThatThrownBy(() -> registry.ping("model").block(LIMIT)).hasMessageContaining(MESSAGE);
        registry.close().block(LIMIT);
    }

    @ParameterizedTest
    @EnumSource
    void aSubscriptionIsInterrupted(Place place) throws Exception {
        ComponentRegistry registry = started(place);
        CompletableFuture<String> interruption = new CompletableFuture<>();
        var subscription = new ComponentSubscription<>(
                registry, TimeSource.system(), Mono.empty(), new ComponentSubscription.Subscriber<LanguageModel>() {
                    @Override
                    public ComponentHandle<LanguageModel> find() {
                        return registry.find(LanguageModel.class, "model");
                    }

                    @Override
                    public Mono<Void> subscribe(ComponentContext context, LanguageModel model, Mono<Void> stop) {
                        return place.call();
                    }

                    @Override
                    public void logInterruption(String reason) {
                        interruption.complete(reason);
                    }
                });

        subscription.start();

        assertThat(interruption.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).contains(MESSAGE);
        subscription.cancel();
        registry.close().block(LIMIT);
    }

    @Test
    void aLateErrorOfACancelledHandlerLeavesItsSubscriptionRunning() {
        CompletableFuture<Void> work = new CompletableFuture<>();
        Sinks.Empty<Void> timeout = Sinks.empty();
        Mono<Void> handler = ApplicationCode.run(Mono.fromFuture(work, true));
        CompletableFuture<Void> subscription = ComponentCode.guard(
                        handler.takeUntilOther(timeout.asMono()).then(Mono.<Void>never()))
                .toFuture();
        timeout.tryEmitEmpty();

        work.completeExceptionally(new NoClassDefFoundError("of the application"));

        assertThat(subscription).isNotDone();
    }

    @Test
    void aFutureIsCancelledIfItsCallIsCancelledWhileItBegins() {
        CompletableFuture<String> request = new CompletableFuture<>();
        CompletableFuture<Disposable> call = new CompletableFuture<>();

        call.complete(ComponentCode.future(Place.class, () -> {
                    call.join().dispose();
                    return request;
                })
                .subscribe());

        assertThatThrownBy(() -> request.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    void aCallThatHasWaitedForAPermitFailsAndReturnsIt() {
        Limiter limiter = new Limiter("the calls", 1, QueueLimit.STANDARD);
        Limiter.Permit first = limiter.permit(0);
        first.acquire().block(LIMIT);
        CompletableFuture<Void> waiting = ComponentCode.guard(limiter.run(0, Mono.defer(Place.ASSEMBLY::call)))
                .toFuture();

        first.release();

        assertThatThrownBy(() -> waiting.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining(MESSAGE);
        assertThat(limiter.run(0, Mono.just("next")).block(LIMIT)).isEqualTo("next");
    }
}
