package dev.inlay.spring.internal.data;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateOptions;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import reactor.core.publisher.Mono;

/** The calls of repositories to one state store. They are refused on an event loop. */
final class BlockingStore {

    /** The number of values that are read or deleted with one request. */
    static final int PAGE_SIZE = 100;

    /** A replica could return an old version. */
    private static final StateOptions LATEST = StateOptions.DEFAULT.withConsistency(Consistency.STRONG);

    private final StateClient state;
    private final RawStateClient raw;

    BlockingStore(InlayRuntime runtime, String name) {
        this(runtime.state().immediately(), runtime.client(RawStateClient.class), name);
    }

    BlockingStore(StateClient state, RawStateClient raw, String name) {
        this.state = state.store(name);
        this.raw = raw.store(name);
    }

    <T> @Nullable StateEntry<T> get(String key, Class<T> type) {
        return await(state.entry(key, TypeRef.of(type), LATEST));
    }

    <T> List<StateEntry<T>> getAll(List<String> keys, Class<T> type) {
        return Objects.requireNonNull(await(state.getAll(keys, TypeRef.of(type)).collectList()));
    }

    void save(String key, Object entity, StateOptions options) {
        await(state.save(key, entity, options));
    }

    void delete(String key, StateOptions options) {
        await(state.delete(key, options));
    }

    void deleteAll(List<String> keys) {
        await(state.deleteAll(keys));
    }

    /** The keys that begin with a text, in pages. The stream must be closed. */
    Stream<List<String>> keys(String beginning) {
        require(
                StateFeature.KEYS_LIKE,
                "cannot list keys, which findAll, count, deleteAll and derived queries need (cure: use the methods"
                        + " that take ids, or another store)");
        return raw.scanKeys(beginning).buffer(PAGE_SIZE).toStream(1);
    }

    void requireEtags() {
        require(StateFeature.ETAG, "has no ETags, which @Version needs (cure: remove @Version, or use another store)");
    }

    private void require(StateFeature feature, String otherwise) {
        if (!Objects.requireNonNull(await(state.features())).contains(feature)) {
            throw new InvalidDataAccessApiUsageException("state store " + state.storeName() + " " + otherwise);
        }
    }

    private static <T> @Nullable T await(Mono<T> call) {
        return BlockingCalls.await(call, "a repository call", "StateClient");
    }
}
