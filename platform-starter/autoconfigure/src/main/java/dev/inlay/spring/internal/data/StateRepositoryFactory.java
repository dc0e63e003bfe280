package dev.inlay.spring.internal.data;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.keyvalue.core.mapping.context.KeyValueMappingContext;
import org.springframework.data.mapping.PersistentEntity;
import org.springframework.data.repository.core.EntityInformation;
import org.springframework.data.repository.core.RepositoryInformation;
import org.springframework.data.repository.core.RepositoryMetadata;
import org.springframework.data.repository.core.support.PersistentEntityInformation;
import org.springframework.data.repository.core.support.RepositoryFactorySupport;
import org.springframework.data.repository.query.QueryLookupStrategy;
import org.springframework.data.repository.query.ValueExpressionDelegate;

/**
 * Implements repositories with the mapping and the predicates of Spring Data KeyValue, but without its {@code KeyValueTemplate}, which
 * has no conditional writes, cannot give a record its id, and clears its store when the application stops.
 *
 * <p>Nothing in this package may use {@code TypeInformation} or {@code PropertyPath}, which Spring Data 4 has in another package.
 */
final class StateRepositoryFactory extends RepositoryFactorySupport {

    /** Not a bean, because applications inject the one of their other Spring Data module by its type. */
    private final KeyValueMappingContext<?, ?> mapping = new KeyValueMappingContext<>();

    private final BlockingStore store;
    private final JsonCodec codec;

    StateRepositoryFactory(BlockingStore store, JsonCodec codec) {
        this.store = store;
        this.codec = codec;
    }

    @Override
    @SuppressWarnings("unchecked") // The entity is that of the class.
    public <T, I> EntityInformation<T, I> getEntityInformation(Class<T> type) {
        return new PersistentEntityInformation<>((PersistentEntity<T, ?>) mapping.getRequiredPersistentEntity(type));
    }

    @Override
    protected Object getTargetRepository(RepositoryInformation repository) {
        return new DefaultStateRepository<>(entities(repository.getDomainType()));
    }

    @Override
    protected Class<?> getRepositoryBaseClass(RepositoryMetadata repository) {
        return DefaultStateRepository.class;
    }

    @Override
    protected Optional<QueryLookupStrategy> getQueryLookupStrategy(
            QueryLookupStrategy.@Nullable Key key, ValueExpressionDelegate expressions) {
        return Optional.of((method, repository, projections, named) ->
                new DerivedQuery<>(method, repository, projections, mapping, entities(repository.getDomainType())));
    }

    Declaration declaration(Class<?> entity) {
        return Declaration.of(
                        WorkKind.ENTITY,
                        String.valueOf(
                                mapping.getRequiredPersistentEntity(entity).getKeySpace()))
                .withValue(entity);
    }

    private <T> KeySpaceEntities<T> entities(Class<T> type) {
        return new KeySpaceEntities<>(new EntityType<>(type, mapping), store, codec);
    }
}
