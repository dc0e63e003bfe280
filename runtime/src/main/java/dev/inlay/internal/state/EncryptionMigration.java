package dev.inlay.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Encrypts, in the background, the plain values of each store with {@code encryptPlainValues} or with the key of the application, and logs
 * the result. Each value shows whether it is encrypted, so a pass can be interrupted, and instances can run one concurrently. Thread-safe.
 */
final class EncryptionMigration {

    private static final Logger LOG = LoggerFactory.getLogger(EncryptionMigration.class);

    private static final int CONCURRENCY = 8;
    private static final int MAX_CONFLICTS = 10;
    private static final int MAX_EXAMPLES = 5;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** Instances that lack the key can still read the old values, so a pass that nobody has asked for waits for the end of a deployment. */
    private static final Duration AUTOMATIC_DELAY = Duration.ofMinutes(10);

    private final ComponentLookup components;
    private final ActorStore actors;
    private final Disposable.Swap running = Disposables.swap();
    private List<ComponentHandle<StateStore>> stores = List.of();
    private boolean isStarted;

    EncryptionMigration(ComponentLookup components, ActorStore actors) {
        this.actors = actors;
        this.components = components;
    }

    synchronized void start() {
        isStarted = true;
        reload();
    }

    /** Begins again if the stores to migrate have changed. */
    synchronized void reload() {
        List<ComponentHandle<StateStore>> current = components.all(StateStore.class).stream()
                .filter(store -> ValueCipher.isMigrating(store.context()) || isAutomatic(store.context()))
                .toList();
        if (isStarted && !current.equals(stores)) {
            stores = current;
            running.update(Flux.fromIterable(current).flatMap(this::migrate).subscribe());
        }
    }

    /** Under a prefix that applications share, the values may belong to one without the key. */
    private static boolean isAutomatic(ComponentContext store) {
        String strategy = store.metadata().find("keyPrefix");
        return !ValueCipher.hasOwnKey(store)
                && !ValueCipher.applicationKeys(store.metadata()).isEmpty()
                && !ValueCipher.isMigrating(store)
                && (strategy == null || strategy.matches("(?i)appid|namespace"));
    }

    synchronized void stop() {
        isStarted = false;
        stores = List.of();
        running.update(Disposables.disposed());
    }

    private Mono<Void> migrate(ComponentHandle<StateStore> handle) {
        ComponentContext context = handle.context();
        return Mono.defer(handle::whenReady)
                .flatMap(store -> {
                    Pass pass = new Pass(store, handle.context());
                    return isAutomatic(context) ? pass.runUnlessFinished() : pass.run();
                })
                .doOnError(error -> LOG.warn(
                        "State store {}: the encryption of plain values has failed, and is retried in {} s: {}",
                        context.name(),
                        RETRY_DELAY.toSeconds(),
                        ErrorMessages.of(error)))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY)
                        .scheduler(context.time().detachedScheduler()));
    }

    /** One pass over the application's keys in a store. */
    private final class Pass {

        private final StateStore store;
        private final ComponentContext context;
        private final ValueCipher cipher;
        private final List<String> examples = new ArrayList<>();
        private long encrypted;
        private long left;
        private long failed;

        Pass(StateStore store, ComponentContext context) {
            this.store = store;
            this.context = context;
            this.cipher = Objects.requireNonNull(ValueCipher.of(context));
        }

        /** Runs after a delay, unless a pass with the same settings has found nothing to do. Behind any other pass, an instance without the key may have written. */
        Mono<Void> runUnlessFinished() {
            String key = "dapr.internal.encryption" + KeyPrefix.SEPARATOR
                    + context.app().namespaceOrDefault() + "/" + context.app().appId();
            StateValue finished = StateValue.json(JsonCodec.standard()
                    .encode(cipher.keys().primary() + " " + scopeOfActors() + " "
                            + KeyPrefix.of(context).addToBeginning("")));
            Mono<Void> pass = Mono.defer(this::run)
                    .delaySubscription(AUTOMATIC_DELAY, context.time().detachedScheduler())
                    .then(Mono.defer(() -> hasFoundNothing() ? store.set(new StoreSet(key, finished)) : Mono.empty()));
            Mono<Void> unfinished =
                    cipher.keys().encrypts() && store.features().contains(StateFeature.KEYS_LIKE) ? pass : Mono.empty();
            return store.get(new StoreGet(key))
                    // The record of other settings would be wrong if the application returned to them.
                    .map(record -> new ExpectedValue(key, finished).matches(record)
                            ? Mono.<Void>empty()
                            : store.delete(new StoreDelete(key)).then(unfinished))
                    .defaultIfEmpty(unfinished)
                    .flatMap(step -> step);
        }

        /** Another store in the same database sees the keys of actors, too, but does not know whether daprd shares them. */
        private ValueCipher.Actors scopeOfActors() {
            ComponentHandle<StateStore> ofActors = actors.find();
            return ofActors != null && ofActors.context().name().equals(context.name())
                    ? ValueCipher.Actors.of(context)
                    : ValueCipher.Actors.PLAIN;
        }

        private synchronized boolean hasFoundNothing() {
            return encrypted == 0 && failed == 0;
        }

        Mono<Void> run() {
            if (!store.features().contains(StateFeature.KEYS_LIKE)) {
                LOG.warn(
                        "State store {} cannot list its keys, so a plain value is encrypted when it is read. Remove"
                                + " encryptPlainValues when the application has read all its keys",
                        context.name());
                return Mono.empty();
            }
            LOG.info("State store {}: encrypting plain values", context.name());
            PlainValues values = new PlainValues(store, cipher, context.time());
            KeyPrefix prefix = KeyPrefix.of(context);
            return store.keysLike(StateStore.beginningWith(prefix.addToBeginning("")))
                    .filter(prefix::isOfApplication)
                    .concatWith(keysOfActors())
                    .flatMap(key -> encrypt(values, key), CONCURRENCY)
                    .then(Mono.fromRunnable(this::report));
        }

        private Flux<String> keysOfActors() {
            String app = context.app().appId();
            ValueCipher.Actors scope = scopeOfActors();
            return scope == ValueCipher.Actors.PLAIN
                    ? Flux.empty()
                    : store.keysLike(StateStore.beginningWith(app + KeyPrefix.SEPARATOR))
                            .filter(key -> ActorStateAccess.isValueOfActor(app, key)
                                    && EncryptingActorStore.covers(scope, key));
        }

        private Mono<Void> encrypt(PlainValues values, String key) {
            return Mono.defer(() -> store.get(new StoreGet(key)))
                    .filter(stored -> cipher.isOutdated(stored.value()))
                    .flatMap(plain -> !PlainValues.canReplace(plain)
                            ? leave(key, "it has no ETag")
                            : readerWithoutKey(key, plain)
                                    .map(reader -> leave(key, "state store " + reader + " reads it without a key"))
                                    .defaultIfEmpty(values.encrypt(key, plain).doOnSuccess(done -> count()))
                                    .flatMap(step -> step))
                    .retryWhen(Retry.max(MAX_CONFLICTS).filter(PlainValues::isConflict))
                    .onErrorResume(
                            error -> !StateExceptions.isUnavailable(error),
                            error -> leave(key, ErrorMessages.of(error)).doOnSuccess(_ -> countFailure()));
        }

        /** Two components can name the same database. A value that one without encryption can see may belong to that one. */
        private Mono<String> readerWithoutKey(String key, StoredValue plain) {
            return Flux.fromIterable(components.all(StateStore.class))
                    .filter(other -> other.context().type().equals(context.type())
                            && !ValueCipher.encrypts(other.context())
                            && KeyPrefix.of(other.context()).isOfApplication(key))
                    .filterWhen(other -> other.whenReady()
                            .flatMap(ready -> ready.get(new StoreGet(key)))
                            .map(seen -> Objects.equals(seen.etag(), plain.etag())
                                    && new ExpectedValue(key, plain.value()).matches(seen)))
                    .map(other -> other.context().name())
                    .next();
        }

        private synchronized void count() {
            encrypted++;
        }

        private synchronized void countFailure() {
            failed++;
        }

        private Mono<Void> leave(String key, String reason) {
            return Mono.fromRunnable(() -> {
                synchronized (this) {
                    if (left++ < MAX_EXAMPLES) {
                        examples.add(key + " (" + reason + ")");
                    }
                }
            });
        }

        private synchronized void report() {
            if (left == 0) {
                LOG.info(
                        "State store {}: all values are encrypted, {} of them in this pass. Jobs, runs and events stay as they were stored{}",
                        context.name(),
                        encrypted,
                        cipher.isMigrating() ? ". Remove encryptPlainValues" : "");
            } else {
                LOG.warn(
                        "State store {}: {} values were encrypted, but {} were left as they are, such as {}. Save those"
                                + " that belong to this store again{}",
                        context.name(),
                        encrypted,
                        left,
                        String.join(", ", examples),
                        cipher.isMigrating() ? " before you remove encryptPlainValues" : "");
            }
        }
    }
}
