package dev.inlay.internal.job.store.local;

import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** JSON documents in the state store for actors, which can all be read again. Without such a store, nothing is kept. Thread-safe. */
public final class StateDocuments {

    private static final Logger LOG = LoggerFactory.getLogger(StateJobStorage.class);

    /** Each document can have megabytes, which is not known before it is read. */
    private static final int READ_SIZE = 8;

    private final ActorStore store;
    private final String prefix;
    private final JobIndex index;
    private final Mono<Void> beforeWrite;

    /** @param kind what the keys start with. Applications cannot use those with {@code ||dapr.internal.} */
    StateDocuments(ActorStore store, String kind) {
        this(store, kind, Mono.empty());
    }

    /** @param beforeWrite fails if this instance must not change the documents */
    public StateDocuments(ActorStore store, String kind, Mono<Void> beforeWrite) {
        this.beforeWrite = beforeWrite;
        this.store = store;
        this.prefix = kind + "||";
        this.index = new JobIndex(kind + "-index||", this::ready);
    }

    /** Documents that are not stored. */
    public static StateDocuments none() {
        return new StateDocuments(new ActorStore(ComponentLookup.none(), null), "");
    }

    /** @param action what has failed, as {@code stored} */
    public static JobSchedulerException failure(String action, Throwable error) {
        return new JobSchedulerException(
                JobSchedulerException.Reason.FAILED,
                "jobs cannot be " + action + " in the state store: " + ErrorMessages.of(error),
                error);
    }

    /** Empty if there is no store. */
    private Mono<StateStore> ready() {
        return Mono.defer(() -> {
            ComponentHandle<StateStore> handle = store.find();
            return handle == null ? Mono.empty() : handle.whenReady();
        });
    }

    private static boolean listsKeys(StateStore store) {
        return store.features().contains(StateFeature.KEYS_LIKE) && store.findsKeysQuickly();
    }

    /** @param decoder gets the key and the document */
    <T> Flux<T> load(BiFunction<String, byte[], T> decoder) {
        return ready().flatMapMany(
                        ready -> (listsKeys(ready) ? ready.keysLike(StateStore.beginningWith(prefix)) : index.load())
                                .distinct()
                                .map(StoreGet::new)
                                .buffer(READ_SIZE)
                                .concatMap(keys -> ready.bulkGet(keys, READ_SIZE))
                                .concatMap(result -> read(result, decoder)));
    }

    private static <T> Mono<T> read(StoreGetResult result, BiFunction<String, byte[], T> decoder) {
        if (result.value() == null) {
            return result.error() == null ? Mono.empty() : Mono.error(result.error());
        }
        try {
            return Mono.just(decoder.apply(result.key(), result.value().value().bytes()));
        } catch (NewerFormatException e) {
            // If it were ignored, the next job with its name would replace it.
            return Mono.error(e);
        } catch (RuntimeException e) {
            LOG.error(
                    "The job with the key '{}' is ignored, as it cannot be read: {}",
                    result.key(),
                    ErrorMessages.of(e));
            return Mono.empty();
        }
    }

    Mono<Void> save(String name, Supplier<byte[]> document) {
        String key = prefix + name;
        return beforeWrite
                .then(ready())
                .flatMap(ready -> (listsKeys(ready) ? Mono.<Void>empty() : index.add(key))
                        .then(Mono.defer(() -> ready.set(new StoreSet(key, StateValue.json(document.get()))))));
    }

    Mono<Void> delete(String name) {
        String key = prefix + name;
        return beforeWrite
                .then(ready())
                .flatMap(ready -> ready.delete(new StoreDelete(key)))
                .doOnSuccess(deleted -> index.remove(key));
    }
}
