package dev.inlay.spring.internal.data;

import dev.inlay.spring.data.StateRepository;
import dev.inlay.spring.internal.data.KeySpaceEntities.Keyed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.util.Assert;

/** The methods that every repository has. */
final class DefaultStateRepository<T, I> implements StateRepository<T, I> {

    private final KeySpaceEntities<T> entities;

    DefaultStateRepository(KeySpaceEntities<T> entities) {
        this.entities = entities;
    }

    /** A list that the caller may change, as other Spring Data modules return it. */
    static <T> List<T> withoutKeys(List<Keyed<T>> found) {
        return found.stream().map(Keyed::entity).collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public <S extends T> S save(S entity) {
        Assert.notNull(entity, "the entity is null");
        return entities.save(entity);
    }

    @Override
    public <S extends T> List<S> saveAll(Iterable<S> all) {
        List<S> saved = new ArrayList<>();
        all.forEach(entity -> saved.add(save(entity)));
        return saved;
    }

    @Override
    public Optional<T> findById(I id) {
        return entities.find(entities.key(id));
    }

    @Override
    public boolean existsById(I id) {
        return findById(id).isPresent();
    }

    @Override
    public List<T> findAllById(Iterable<I> ids) {
        return withoutKeys(entities.find(keys(ids)));
    }

    @Override
    public List<T> findAll() {
        return findAll(Sort.unsorted());
    }

    @Override
    public List<T> findAll(Sort sort) {
        return withoutKeys(
                Selection.of(entities, entity -> true, sort, Long.MAX_VALUE).from(0));
    }

    @Override
    public Page<T> findAll(Pageable page) {
        if (page.isUnpaged()) {
            return new PageImpl<>(findAll(page.getSort()));
        }
        long end = page.getOffset() + page.getPageSize();
        if (page.getSort().isSorted()) {
            Selection<Keyed<T>> found = Selection.of(entities, entity -> true, page.getSort(), end);
            return new PageImpl<>(withoutKeys(found.from(page.getOffset())), page, found.total());
        }
        Selection<String> keys = firstKeys(end);
        return new PageImpl<>(withoutKeys(entities.find(keys.from(page.getOffset()))), page, keys.total());
    }

    @Override
    public long count() {
        return firstKeys(0).total();
    }

    private Selection<String> firstKeys(long limit) {
        Selection<String> keys = new Selection<>(Comparator.<String>naturalOrder(), limit);
        entities.forEachPage(page -> page.forEach(keys::add));
        return keys;
    }

    @Override
    public void deleteById(I id) {
        entities.deleteKey(entities.key(id));
    }

    @Override
    public void delete(T entity) {
        Assert.notNull(entity, "the entity is null");
        entities.delete(entity);
    }

    @Override
    public void deleteAllById(Iterable<? extends I> ids) {
        entities.deleteKeys(keys(ids));
    }

    @Override
    public void deleteAll(Iterable<? extends T> all) {
        all.forEach(this::delete);
    }

    @Override
    public void deleteAll() {
        entities.forEachPage(entities::deleteKeys);
    }

    private List<String> keys(Iterable<? extends I> ids) {
        return StreamSupport.stream(ids.spliterator(), false)
                .map(entities::key)
                .distinct()
                .toList();
    }
}
