package dev.inlay.internal.workflow.search;

import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.ScannedStore;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lists and reads the workflows in the state store, without activating them.
 *
 * @param keyPrefix what precedes the instance id in a key
 * @param reader reads a workflow by its id
 */
public record StoredWorkflows(ActorStore store, String keyPrefix, Function<String, Mono<StoredInstance>> reader) {

    private static final Logger LOG = LoggerFactory.getLogger(StoredWorkflows.class);

    private static final String KEY_SUFFIX = "||metadata";

    /** In any order. A store may repeat one. */
    public Flux<String> ids() {
        return Mono.defer(() -> {
                    ComponentHandle<StateStore> handle = store.find();
                    return handle == null
                            ? Mono.<StateStore>error(InlayException.of(ActorError.NO_STATE_STORE))
                            : handle.whenReady();
                })
                .flatMapMany(ready -> ready.features().contains(StateFeature.KEYS_LIKE)
                        ? keys(ready, StateStore.beginningWith(keyPrefix) + KEY_SUFFIX)
                        : Flux.<String>error(new InlayException(
                                CommonError.API_UNIMPLEMENTED,
                                "the state store for actors does not support listing keys, so workflows cannot be listed"
                                        + " (cure: another store)")))
                // The collation of a table may ignore case.
                .filter(key -> key.startsWith(keyPrefix) && key.endsWith(KEY_SUFFIX))
                .map(key -> key.substring(keyPrefix.length(), key.length() - KEY_SUFFIX.length()));
    }

    private static Flux<String> keys(StateStore ready, String pattern) {
        return ready instanceof ScannedStore scanned ? scanned.scanKeys(pattern) : ready.keysLike(pattern);
    }

    /** Empty if there is no such workflow. So it is for one that is damaged or signed, which must not hide all others. */
    Mono<WorkflowRow> row(String instanceId) {
        return read(instanceId, instance -> Optional.ofNullable(Rows.of(instance)));
    }

    /** The same for any part of a workflow. */
    public <T> Mono<T> read(String instanceId, Function<StoredInstance, Optional<T>> part) {
        return Mono.defer(() -> reader.apply(instanceId))
                .flatMap(instance -> Mono.justOrEmpty(part.apply(instance)))
                .onErrorResume(StoredWorkflows::isUnreadable, error -> {
                    LOG.warn("The workflow '{}' is left out of searches: {}", instanceId, ErrorMessages.of(error));
                    return Mono.empty();
                });
    }

    /** Failures of the store are {@link InlayException}s. */
    private static boolean isUnreadable(Throwable error) {
        return error instanceof IllegalStateException || Refusal.of(error) == Refusal.INVALID;
    }
}
