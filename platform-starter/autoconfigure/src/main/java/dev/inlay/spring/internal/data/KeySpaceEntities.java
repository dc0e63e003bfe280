package dev.inlay.spring.internal.data;

import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.internal.state.WriteHints;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;

/** Reads and writes the entities of one key space, with optimistic locking. */
final class KeySpaceEntities<T> {

    private static final Logger LOG = LoggerFactory.getLogger(KeySpaceEntities.class);

    /** The version of a saved entity whose ETag is not known. No stored value has it. */
    private static final String STALE = "stale";

    private final EntityType<T> type;
    private final BlockingStore store;
    private final JsonCodec codec;

    /** An entity with its key. */
    record Keyed<T>(String key, T entity) {}

    KeySpaceEntities(EntityType<T> type, BlockingStore store, JsonCodec codec) {
        this.type = type;
        this.store = store;
        this.codec = codec;
    }

    String key(Object id) {
        return type.key(id);
    }

    Optional<T> find(String key) {
        return Optional.ofNullable(store.get(key, type.javaType())).map(this::entity);
    }

    /** In the order of the keys. */
    List<Keyed<T>> find(List<String> keys) {
        List<Keyed<T>> found = new ArrayList<>();
        for (List<String> page : pages(keys)) {
            Map<String, StateEntry<T>> entries = new HashMap<>();
            store.getAll(page, type.javaType()).forEach(entry -> entries.put(entry.key(), entry));
            for (String key : page) {
                StateEntry<T> entry = entries.get(key);
                T entity = entry == null ? null : entity(entry);
                if (entity != null) {
                    found.add(new Keyed<>(key, entity));
                }
            }
        }
        return found;
    }

    private static List<List<String>> pages(List<String> keys) {
        List<List<String>> pages = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += BlockingStore.PAGE_SIZE) {
            pages.add(keys.subList(from, Math.min(keys.size(), from + BlockingStore.PAGE_SIZE)));
        }
        return pages;
    }

    /** Other writers may have left out the id and the counter. */
    private @Nullable T entity(StateEntry<T> entry) {
        T entity = entry.value();
        if (entity == null) {
            return null;
        }
        Object id = type.id(entity);
        if (id == null || !type.key(id).equals(entry.key())) {
            entity = type.withId(entity, type.idOf(entry.key()));
        }
        if (type.hasEtagVersion()) {
            return type.withVersion(entity, entry.etag());
        }
        return type.isVersioned() && type.version(entity) == null
                ? type.withVersion(entity, type.nextCounter(null))
                : entity;
    }

    void forEachPage(Consumer<List<String>> action) {
        try (Stream<List<String>> pages = store.keys(type.keyPrefix())) {
            pages.forEach(action);
        }
    }

    /** Ends the listing with the first page that passes. */
    boolean anyPage(Predicate<List<String>> test) {
        try (Stream<List<String>> pages = store.keys(type.keyPrefix())) {
            return pages.anyMatch(test);
        }
    }

    <S extends T> S save(S given) {
        S entity = type.id(given) == null ? type.withId(given, type.newId()) : given;
        String key = type.key(type.id(entity));
        if (!type.isVersioned()) {
            store.save(key, entity, StateOptions.DEFAULT);
            return entity;
        }
        store.requireEtags();
        Object version = type.version(entity);
        StateOptions condition = version == null ? StateOptions.ifAbsent() : ifUnchanged(key, version);
        Object counter = type.hasEtagVersion() ? null : type.nextCounter(version);
        // A mutable entity keeps its version unless the write succeeds.
        T written = type.withVersion(entity, counter);
        byte[] json;
        try {
            store.save(key, written, condition);
            json = counter == null ? codec.encode(written) : new byte[0];
        } catch (EtagMismatchException e) {
            throw version == null
                    ? new DuplicateKeyException(key + " exists (cure: read it, and save it with its version)", e)
                    : conflict(key, e);
        } finally {
            type.withVersion(written, version);
        }
        return type.withVersion(entity, counter == null ? etagOf(key, json) : counter);
    }

    /** Reads also if the version is the ETag, because a store may accept any ETag for a key that has been deleted. */
    private StateOptions ifUnchanged(String key, Object version) {
        StateEntry<T> entry = store.get(key, type.javaType());
        T current = entry == null ? null : entity(entry);
        String etag = entry == null ? null : entry.etag();
        if (current == null || etag == null || !version.equals(type.version(current))) {
            throw conflict(key, null);
        }
        return StateOptions.ifMatch(etag).withMetadata(Map.of(WriteHints.MUST_EXIST, "true"));
    }

    /**
     * A write does not return its ETag. That of the next read counts only if the value is still ours: with the ETag of another
     * writer, the next save would overwrite a change that the caller has not seen.
     */
    private String etagOf(String key, byte[] written) {
        try {
            StateEntry<T> entry = store.get(key, type.javaType());
            T stored = entry == null ? null : entry.value();
            String etag = entry == null ? null : entry.etag();
            return stored != null && etag != null && isSameJson(codec.encode(stored), written) ? etag : STALE;
        } catch (InlayException e) {
            LOG.debug("{} is saved, but its new ETag could not be read", key, e);
            return STALE;
        }
    }

    /** PostgreSQL reorders the members of an object. */
    private static boolean isSameJson(byte[] one, byte[] other) {
        JsonCodec plain = JsonCodec.standard();
        return Arrays.equals(one, other)
                || Objects.equals(plain.<Object>decode(one, Object.class), plain.<Object>decode(other, Object.class));
    }

    /** Does nothing for an entity that has never been saved. */
    void delete(T entity) {
        Object id = type.id(entity);
        Object version = type.version(entity);
        if (type.isVersioned()) {
            store.requireEtags();
        }
        if (id == null || (type.isVersioned() && version == null)) {
            return;
        }
        String key = type.key(id);
        try {
            store.delete(key, version == null ? StateOptions.DEFAULT : ifUnchanged(key, version));
        } catch (EtagMismatchException e) {
            throw conflict(key, e);
        }
    }

    void deleteKey(String key) {
        store.delete(key, StateOptions.DEFAULT);
    }

    void deleteKeys(List<String> keys) {
        pages(keys).forEach(store::deleteAll);
    }

    private static OptimisticLockingFailureException conflict(String key, @Nullable Throwable cause) {
        return new OptimisticLockingFailureException(
                key + " was changed or deleted by another writer (cure: read it again, and reapply the change)", cause);
    }
}
