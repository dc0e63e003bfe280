package dev.inlay.internal.workflow.search;

import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.state.StateStore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Opens the index of the state store for actors at its first use, and gives up one that is unusable. Thread-safe. */
final class IndexAccess {

    private static final Logger LOG = LoggerFactory.getLogger(IndexAccess.class);

    private final ActorStore store;
    private final String app;

    /** Components can be replaced at runtime. */
    private final AtomicReference<@Nullable Opened> opened = new AtomicReference<>();

    private record Opened(
            IndexedStore store, Mono<WorkflowIndex> index, AtomicReference<@Nullable IndexUnusableException> failure) {}

    IndexAccess(ActorStore store, String app) {
        this.store = store;
        this.app = app;
    }

    /** Null for a store that encrypts workflows, since an index would show their names and tags. */
    private @Nullable ComponentHandle<StateStore> handle() {
        ComponentHandle<StateStore> handle = store.find();
        return handle == null || handle.context().metadata().flag("encryptActorState") ? null : handle;
    }

    /** False if there is certainly no index to keep up to date. */
    boolean mayExist() {
        ComponentHandle<StateStore> handle = handle();
        if (handle == null) {
            return false;
        }
        StateStore ready = handle.ifReady();
        return ready == null
                || (ready instanceof IndexedStore indexed
                        && open(indexed).failure().get() == null);
    }

    /** Empty if the store has no index. Fails with {@link IndexUnusableException} from the first such failure on. */
    <T> Mono<T> use(Function<WorkflowIndex, Mono<T>> work) {
        return Mono.fromSupplier(this::handle)
                .flatMap(ComponentHandle::whenReady)
                .ofType(IndexedStore.class)
                .map(this::open)
                .flatMap(open -> {
                    IndexUnusableException failure = open.failure().get();
                    return failure != null
                            ? Mono.<T>error(failure)
                            : open.index()
                                    .flatMap(work)
                                    .doOnError(IndexUnusableException.class, error -> giveUp(open, error));
                });
    }

    private Opened open(IndexedStore indexed) {
        Opened last = opened.get();
        if (last == null || !last.store().equals(indexed)) {
            // Only a success is cached.
            Mono<WorkflowIndex> index =
                    Mono.defer(() -> indexed.workflowIndex(app)).cacheInvalidateIf(cached -> false);
            Opened next = new Opened(indexed, index, new AtomicReference<>());
            return opened.compareAndSet(last, next) ? next : open(indexed);
        }
        return last;
    }

    private static void giveUp(Opened open, IndexUnusableException failure) {
        if (open.failure().compareAndSet(null, failure)) {
            LOG.warn(
                    "Searches for workflows scan the state store, which is slow, because {}. When that is corrected,"
                            + " restart the application and rebuild the index: POST /v1.0-alpha1/workflows/reindex",
                    failure.getMessage());
        }
    }
}
