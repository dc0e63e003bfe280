package dev.inlay.internal.component;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.ComponentStatus.State;
import dev.inlay.component.SecretSource;
import dev.inlay.internal.support.ComponentTexts;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.ContextView;
import reactor.util.retry.Retry;

/**
 * The lifecycle of one component: waits for its secret store, creates the component and initializes it with retries.
 * After the init timeout it keeps trying in the background, until the component is closed.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>{@link #phase} holds the whole state and changes atomically. {@code CLOSED} is final: a component that becomes
 *       ready while it is being closed is never returned to callers.
 *   <li>There is at most one initialization in progress and at most one open instance. Attempts share the instance,
 *       unless the secrets have changed: then it is closed and a new one is created.
 *   <li>{@link #startOutcome} is set exactly once: by the first success, by the first timeout, or by closing.
 * </ul>
 */
final class ManagedComponent implements ComponentHandle<Component> {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    /** The time that users of a replaced component have to finish: Dapr's limit for subscriptions. */
    private static final Duration RELEASE_LIMIT = Duration.ofSeconds(30);

    private final ComponentDefinition definition;
    private final String category;
    private final @Nullable Supplier<ManagedComponent> secretStore;
    private final BiFunction<ComponentDefinition, ComponentMetadata, ComponentContext> contextFactory;
    private final InitListener listener;
    private final ContextView initContext;
    private final TimeSource time;
    private final AtomicReference<Phase> phase;
    private final AtomicReference<@Nullable Instance> instance = new AtomicReference<>();
    private final Sinks.One<Component> startOutcome = Sinks.one();
    private final Sinks.Empty<Void> firstReady = Sinks.empty();
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Recovery recovery;
    private final Disposable.Composite work = Disposables.composite();
    private final Set<Mono<Void>> releases = ConcurrentHashMap.newKeySet();
    private final UnresolvedSecretsLogger unresolved;
    private volatile ComponentContext context;
    private volatile long initStartedNanos;
    private volatile Level readyLevel = Level.INFO;

    /** Null if the component starts with the runtime. */
    private volatile @Nullable FirstUse firstUse;

    /** @param ready the component, if it can be used */
    private record Phase(
            State state, @Nullable String problem, @Nullable Component ready) {}

    /** A component and the values of the secrets that it was created with. */
    private record Instance(Component component, Map<String, String> secrets) {}

    /**
     * Creates the component without starting it.
     *
     * @param secretStore returns the current secret store, which may be replaced over time; null if there are no
     *     secrets
     */
    ManagedComponent(
            ComponentDefinition definition,
            @Nullable Supplier<ManagedComponent> secretStore,
            BiFunction<ComponentDefinition, ComponentMetadata, ComponentContext> contexts,
            InitListener listener,
            ContextView initContext,
            TimeSource time) {
        this.listener = listener;
        this.initContext = initContext;
        this.definition = definition;
        this.category = ComponentTexts.category(definition.manifest().type());
        this.secretStore = secretStore;
        this.contextFactory = contexts;
        this.time = time;
        this.recovery = new Recovery(time);
        this.unresolved = new UnresolvedSecretsLogger(definition.manifest(), time);
        this.context = contexts.apply(definition, definition.provisionalMetadata());
        this.phase =
                new AtomicReference<>(new Phase(secretStore == null ? State.INITIALIZING : State.WAITING, null, null));
    }

    ComponentDefinition definition() {
        return definition;
    }

    /** See {@link ComponentCategory}. */
    String category() {
        return category;
    }

    @Override
    public ComponentContext context() {
        return context;
    }

    @Override
    public @Nullable Component ifReady() {
        return phase().ready();
    }

    @Override
    public Mono<Component> whenReady() {
        return Mono.defer(() -> {
            Phase now = phase();
            if (now.ready() != null) {
                return Mono.just(now.ready());
            }
            if (now.state() == State.CLOSED) {
                return Mono.error(closed());
            }
            FirstUse deferred = firstUse;
            if (deferred != null) {
                deferred.use();
            }
            return startOutcome.asMono();
        });
    }

    /** Leaves the initialization to the first {@link #whenReady}. Must precede {@link #start}. */
    void defer() {
        firstUse = new FirstUse(this::initialize);
    }

    @Override
    public Mono<Void> startIfDeferred() {
        FirstUse deferred = firstUse;
        return deferred == null ? Mono.empty() : startCompleted().doFirst(deferred::use);
    }

    /** A deferred component counts as ready until it fails, so that its first use does not make the application unhealthy. */
    private boolean isAssumedReady(Phase now) {
        return firstUse != null && now.state() == State.INITIALIZING && now.problem() == null;
    }

    @Override
    public ComponentStatus status() {
        Phase now = phase();
        return new ComponentStatus(
                definition.manifest().name(),
                definition.displayName(),
                isAssumedReady(now) ? State.READY : now.state(),
                now.problem());
    }

    /** Sets the level of the line that reports a success within the init timeout. */
    void logReadinessAt(Level level) {
        readyLevel = level;
    }

    /** Starts the initialization in the background. Must be called once; has no effect after {@link #close()}. */
    void start() {
        FirstUse deferred = firstUse;
        if (deferred == null) {
            initialize();
        } else {
            deferred.allow();
        }
    }

    private void initialize() {
        if (phase().state() == State.CLOSED) {
            return;
        }
        String missingStore = definition.missingStore();
        if (missingStore != null && definition.needsSecrets()) {
            // The validator has logged it. A reload that brings the store replaces this object.
            String problem = "component " + definition.displayName() + " is not loaded: " + missingStore;
            transitionTo(new Phase(State.FAILED, problem, null));
            startOutcome.tryEmitError(failure(problem, new NoSecretStoreException(missingStore, null)));
            return;
        }
        work.add(awaitSecretStore().then(init()).subscribe(this::onReady, this::onInitFailed));
    }

    /** Completes when the runtime's start no longer has to wait for this component; fails if the start must fail. */
    Mono<Void> startCompleted() {
        Mono<Void> outcome = Mono.defer(() -> {
            FirstUse deferred = firstUse;
            boolean isUnused = deferred != null && !deferred.isUsed();
            return isUnused || ifReady() != null
                    ? Mono.<Void>empty()
                    : startOutcome.asMono().then();
        });
        return definition.manifest().ignoreErrors() ? outcome.onErrorComplete() : outcome;
    }

    /** The same for a start that is repeated. A component that has failed gets one more attempt, because its server may be back. */
    Mono<Void> startCompletedAgain() {
        return Mono.defer(() -> phase().state() == State.FAILED
                ? startCompleted().onErrorResume(failure -> !NoSecretStoreException.isCauseOf(failure), this::tryAgain)
                : startCompleted());
    }

    private Mono<Void> tryAgain(Throwable firstFailure) {
        Mono<Void> store = secretStore == null
                ? Mono.empty()
                : secretStore.get().startCompletedAgain().onErrorComplete();
        Mono<Void> failure = recovery.tryNow()
                .flatMap(latest ->
                        Mono.error(LoginRefusedException.isCauseOf(latest) ? initFailure(latest) : firstFailure));
        return store.then(Mono.firstWithSignal(firstReady(), closing.asMono(), failure));
    }

    /** Completes when the component is ready for the first time, even after the init timeout. */
    Mono<Void> firstReady() {
        return firstReady.asMono();
    }

    private Mono<Void> awaitSecretStore() {
        if (secretStore == null) {
            return Mono.empty();
        }
        return awaitReady(secretStore)
                .then()
                .onErrorMap(this::secretStoreFailure)
                .doOnSuccess(done -> transitionTo(new Phase(State.INITIALIZING, null, null)));
    }

    /** The failure of the secret store itself, since that is the cause; unless the application runs without that store. */
    private Throwable secretStoreFailure(Throwable error) {
        boolean isOptional = NoSecretStoreException.isCauseOf(error)
                || (secretStore != null
                        && secretStore.get().definition().manifest().ignoreErrors());
        if (error instanceof ComponentInitException && !isOptional) {
            return error;
        }
        String problem = definition.displayName() + " needs secrets of " + definition.secretStore()
                + ", which could not be initialised: " + ErrorMessages.of(error);
        boolean isLeftOut = isOptional && !ProtectiveFields.needSecrets(definition.manifest());
        return failure(problem, isLeftOut ? new NoSecretStoreException(problem, error) : error);
    }

    /** Waits for the secret store. If the store is replaced meanwhile, waits for the new one. */
    private static Mono<Component> awaitReady(Supplier<ManagedComponent> current) {
        return Mono.defer(() -> {
            ManagedComponent store = current.get();
            return store.whenReady()
                    .onErrorResume(error -> current.get() == store ? Mono.error(error) : awaitReady(current));
        });
    }

    /** Retries until the component is ready or the init timeout has passed, which cancels the current attempt. */
    private Mono<Component> init() {
        return Mono.defer(() -> {
            Duration limit = definition.manifest().initTimeout();
            initStartedNanos = time.nanoTime();
            InitAttempts attempts = new InitAttempts(definition.manifest(), time);
            InitProgressLogger progress =
                    new InitProgressLogger(definition.manifest(), this::address, attempts::limit, time);
            Mono<Component> ready = attempt()
                    .retryWhen(Retry.from(
                            retries -> retries.concatMap(retry -> pauseAfter(retry.failure(), attempts, progress))))
                    .timeout(
                            InitDeadline.of(time).after(limit, progress::isUnanswered),
                            Mono.defer(() -> Mono.error(progress.timeoutFailure())))
                    .onErrorMap(this::leftOutIfStoreIsMissing);
            return Mono.using(
                    () -> Flux.interval(InitProgressLogger.LINE_PERIOD, time.scheduler())
                            .subscribe(tick -> progress.report()),
                    ticker -> ready,
                    Disposable::dispose);
        });
    }

    /** Fails if there is no further attempt. */
    private Mono<Long> pauseAfter(Throwable failure, InitAttempts attempts, InitProgressLogger progress) {
        transitionTo(new Phase(State.INITIALIZING, ErrorMessages.of(failure), null));
        Duration pause = attempts.pauseAfter(failure);
        if (pause == null) {
            return Mono.error(initFailure(failure));
        }
        progress.failed(failure);
        return Mono.delay(pause, time.scheduler());
    }

    private Throwable initFailure(Throwable cause) {
        return failure(
                "component " + definition.displayName() + " cannot be initialised: " + ErrorMessages.of(cause), cause);
    }

    /** A component that has no store for its secrets may work without them. If it does not, the application runs without it. */
    private Throwable leftOutIfStoreIsMissing(Throwable error) {
        if (definition.missingStore() == null) {
            return error;
        }
        String problem = problemOf(error);
        return failure(problem, new NoSecretStoreException(problem, error));
    }

    private String problemOf(Throwable error) {
        String missingStore = definition.missingStore();
        return ErrorMessages.of(error) + (missingStore == null ? "" : "; probably because of " + missingStore);
    }

    private Mono<Component> attempt() {
        return Mono.defer(() -> {
            AtomicBoolean isCancelled = new AtomicBoolean();
            return readSecrets()
                    .flatMap(secrets -> initInstance(secrets.values()).onErrorMap(secrets::explain))
                    // A timeout interrupts a client that blocks. Its error would replace the reason of the timeout.
                    .onErrorResume(error -> isCancelled.get(), interrupted -> Mono.never())
                    .doOnCancel(() -> isCancelled.set(true));
        });
    }

    private Mono<Component> initInstance(Map<String, String> secrets) {
        return ComponentCode.guard(Mono.defer(() -> currentInstance(secrets))
                .flatMap(component -> component.init().contextWrite(initContext).thenReturn(component)));
    }

    private Mono<ResolvedSecrets> readSecrets() {
        if (secretStore == null) {
            return Mono.just(ResolvedSecrets.NONE);
        }
        return awaitReady(secretStore)
                .cast(SecretSource.class)
                .flatMap(store -> new SecretReferences(
                                definition.secrets(), definition.secretStore(), definition.manifest()::fieldPath)
                        .resolve(store, context.app().namespace()))
                .map(secrets -> secrets.requiring(this::isNeeded))
                .doOnNext(unresolved::resolved);
    }

    /**
     * Dapr goes on at once if the store fails. But a component that becomes ready never reads its secrets again, so the store gets a
     * quarter of the init timeout to recover.
     */
    private boolean isNeeded(ResolvedSecrets.Gap gap) {
        Duration patience = definition.manifest().initTimeout().dividedBy(4);
        return !ProtectiveFields.isOptional(definition.manifest(), gap.item())
                || (gap.storeFailure() != null && time.since(initStartedNanos).compareTo(patience) < 0);
    }

    /** The instance to initialize: the existing one, or a new one if there is none or its secrets have changed. */
    private Mono<Component> currentInstance(Map<String, String> secrets) {
        Instance current = instance.get();
        if (current != null && current.secrets().equals(secrets)) {
            return Mono.just(current.component());
        }
        return closeInstance().then(Mono.fromSupplier(() -> create(secrets)));
    }

    private Component create(Map<String, String> secrets) {
        ComponentContext complete = contextFactory.apply(definition, definition.metadata(secrets));
        Component component = definition.create(complete);
        context = complete;
        instance.set(new Instance(component, secrets));
        if (phase().state() == State.CLOSED) {
            closeInstance().subscribe();
            throw closed();
        }
        return component;
    }

    private void onReady(Component component) {
        if (transitionTo(new Phase(State.READY, null, component))) {
            LOG.atLevel(readyLevel).log("Component loaded: {}", definition.displayName());
            listener.ready(definition.manifest().type());
            startOutcome.tryEmitValue(component);
            firstReady.tryEmitEmpty();
        }
    }

    private void onInitFailed(Throwable failure) {
        if (!transitionTo(new Phase(State.FAILED, ErrorMessages.of(failure), null))) {
            return;
        }
        readyLevel = Level.INFO;
        listener.failed(definition.manifest().type());
        if (definition.manifest().ignoreErrors()) {
            LOG.error("Ignoring error processing component: {}", ErrorMessages.of(failure));
        } else if (NoSecretStoreException.isCauseOf(failure)) {
            LOG.warn("a component is not loaded without its secret store: {}", ErrorMessages.of(failure));
        }
        work.add(recovery.repeat(backgroundAttempt()).subscribe(this::onReady, this::onInitFailed));
        startOutcome.tryEmitError(failure);
    }

    private Mono<Component> backgroundAttempt() {
        return attempt()
                .timeout(definition.manifest().initTimeout(), Mono.error(this::noAnswer), time.scheduler())
                .doOnError(this::recordProblem);
    }

    private TimeoutException noAnswer() {
        String place = address();
        return new TimeoutException("no answer" + (place == null ? "" : " from " + place) + " within "
                + Durations.format(definition.manifest().initTimeout()));
    }

    /** Updates the status. Logs only if the reason has changed. */
    private void recordProblem(Throwable failure) {
        String problem = problemOf(failure);
        String before = phase().problem();
        if (!problem.equals(before) && transitionTo(new Phase(State.FAILED, problem, null))) {
            LOG.warn("{} is still not ready: {}", definition.displayName(), problem);
        }
    }

    @Override
    public <T> Mono<T> explainingFailure(Mono<T> call) {
        return unresolved.hasGaps() ? call.doOnError(failure -> unresolved.callFailed()) : call;
    }

    @Override
    public Disposable beforeClose(Mono<Void> release) {
        releases.add(release);
        return () -> releases.remove(release);
    }

    /** Completes when nobody uses the component any more. Never fails. To be called when others cannot find it any more. */
    Mono<Void> release() {
        return Mono.defer(() -> Mono.when(releases))
                .timeout(RELEASE_LIMIT, Mono.empty(), time.scheduler())
                .onErrorComplete();
    }

    /** Closes the component for good. Never fails; has no effect when called again. */
    Mono<Void> close() {
        return Mono.defer(() -> {
            if (!transitionTo(new Phase(State.CLOSED, null, null))) {
                return Mono.empty();
            }
            work.dispose();
            startOutcome.tryEmitError(closed());
            closing.tryEmitError(closed());
            return closeInstance();
        });
    }

    private Mono<Void> closeInstance() {
        Instance current = instance.getAndSet(null);
        if (current == null) {
            return Mono.empty();
        }
        return ComponentCode.guard(Mono.defer(current.component()::close))
                .timeout(CLOSE_LIMIT, time.scheduler())
                .onErrorResume(error -> {
                    LOG.error(
                            "component {} could not be closed: {}", definition.displayName(), ErrorMessages.of(error));
                    return Mono.empty();
                });
    }

    /** Checks whether the backing service responds. */
    Mono<Void> ping() {
        return Mono.defer(() -> {
            Phase now = phase();
            if (now.ready() != null) {
                return ComponentCode.guard(Mono.defer(now.ready()::ping));
            } else if (isAssumedReady(now)) {
                return Mono.empty();
            }
            String problem = now.problem() == null ? now.state().toString() : now.problem();
            return Mono.error(failure(
                    "component " + definition.displayName() + " is not ready: " + problem,
                    new IllegalStateException(problem)));
        });
    }

    private Phase phase() {
        return Objects.requireNonNull(phase.get());
    }

    /** Changes the phase; false if the component is closed. */
    private boolean transitionTo(Phase next) {
        while (true) {
            Phase now = phase();
            if (now.state() == State.CLOSED) {
                return false;
            }
            if (phase.compareAndSet(now, next)) {
                return true;
            }
        }
    }

    private ComponentInitException closed() {
        return failure("component " + definition.displayName() + " is closed", new CancellationException("closed"));
    }

    private ComponentInitException failure(String message, Throwable cause) {
        return new ComponentInitException(definition.manifest(), address(), message, cause);
    }

    private @Nullable String address() {
        Instance current = instance.get();
        return current == null ? null : current.component().address();
    }
}
