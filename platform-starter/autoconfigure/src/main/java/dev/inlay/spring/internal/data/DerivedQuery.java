package dev.inlay.spring.internal.data;

import dev.inlay.spring.internal.data.KeySpaceEntities.Keyed;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.KotlinDetector;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.convert.DtoInstantiatingConverter;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.keyvalue.core.mapping.context.KeyValueMappingContext;
import org.springframework.data.keyvalue.core.query.KeyValueQuery;
import org.springframework.data.keyvalue.repository.query.PredicateQueryCreator;
import org.springframework.data.mapping.model.EntityInstantiators;
import org.springframework.data.projection.ProjectionFactory;
import org.springframework.data.repository.core.RepositoryMetadata;
import org.springframework.data.repository.query.DefaultParameters;
import org.springframework.data.repository.query.ParameterAccessor;
import org.springframework.data.repository.query.ParametersParameterAccessor;
import org.springframework.data.repository.query.QueryMethod;
import org.springframework.data.repository.query.RepositoryQuery;
import org.springframework.data.repository.query.ResultProcessor;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ObjectUtils;

/**
 * A query that is derived from the name of its method, and evaluated in this process. {@code KeyValuePartTreeQuery} would hold all
 * entities in memory, and delete nothing for {@code deleteBy}.
 */
final class DerivedQuery<T> implements RepositoryQuery {

    /** Those that {@link PredicateQueryCreator} would only reject when the method is called. */
    private static final Set<Part.Type> UNSUPPORTED = EnumSet.of(
            Part.Type.CONTAINING,
            Part.Type.NOT_CONTAINING,
            Part.Type.IS_EMPTY,
            Part.Type.IS_NOT_EMPTY,
            Part.Type.EXISTS,
            Part.Type.NEAR,
            Part.Type.WITHIN);

    private final EntityInstantiators instantiators = new EntityInstantiators();
    private final KeyValueMappingContext<?, ?> mapping;
    private final QueryMethod method;
    private final PartTree tree;
    private final KeySpaceEntities<T> entities;

    DerivedQuery(
            Method declared,
            RepositoryMetadata repository,
            ProjectionFactory projections,
            KeyValueMappingContext<?, ?> mapping,
            KeySpaceEntities<T> entities) {
        this.mapping = mapping;
        this.method = new QueryMethod(declared, repository, projections, DefaultParameters::new);
        this.tree = new PartTree(declared.getName(), repository.getDomainType());
        this.entities = entities;
        if (Publisher.class.isAssignableFrom(declared.getReturnType())
                || KotlinDetector.isSuspendingFunction(declared)
                || method.isScrollQuery()) {
            throw new InvalidDataAccessApiUsageException(declared.getName()
                    + " is reactive or scrolls (expected: a method that blocks, and returns an entity, Optional, List,"
                    + " Stream, Slice or Page)");
        }
        int arguments = 0;
        for (Part part : tree.getParts()) {
            arguments += part.getNumberOfArguments();
            if (UNSUPPORTED.contains(part.getType())) {
                throw new InvalidDataAccessApiUsageException(declared.getName() + " has the unsupported keyword "
                        + part.getType().getKeywords() + " (cure: Like finds a part of a text or an element of a"
                        + " collection; for other conditions, filter in a default method)");
            }
        }
        if (method.getParameters().getBindableParameters().getNumberOfParameters() != arguments) {
            throw new InvalidDataAccessApiUsageException(
                    declared.getName() + " has the wrong number of parameters (expected: " + arguments + ")");
        }
    }

    @Override
    public QueryMethod getQueryMethod() {
        return method;
    }

    @Override
    @SuppressWarnings("unchecked") // The predicate takes any object that has the properties.
    public @Nullable Object execute(Object[] arguments) {
        ParameterAccessor parameters = new ParametersParameterAccessor(method.getParameters(), arguments);
        KeyValueQuery<Predicate<?>> query = new Criteria(tree, parameters).createQuery();
        Predicate<Object> filter = (Predicate<Object>) Objects.requireNonNull(query.getCriteria());
        if (tree.isExistsProjection()) {
            return entities.anyPage(
                    keys -> entities.find(keys).stream().map(Keyed::entity).anyMatch(filter));
        }
        if (tree.isCountProjection()) {
            return Selection.of(entities, filter, Sort.unsorted(), 0).total();
        }
        ResultProcessor result = method.getResultProcessor().withDynamicProjection(parameters);
        Class<?> projection = result.getReturnedType().getReturnedType();
        return result.processResult(
                select(filter, query.getSort(), parameters),
                entity -> new DtoInstantiatingConverter(projection, mapping, instantiators).convert(entity));
    }

    private @Nullable Object select(Predicate<Object> filter, Sort sort, ParameterAccessor parameters) {
        Pageable page = parameters.getPageable();
        long offset = page.isPaged() ? page.getOffset() : 0;
        long most = most(tree.getResultLimit());
        Limit size = parameters.getLimit();
        long end = Math.min(most, size.isLimited() ? offset + size.max() : Long.MAX_VALUE);
        boolean isSingle = !(tree.isDelete()
                || method.isCollectionQuery()
                || method.isStreamQuery()
                || method.isPageQuery()
                || method.isSliceQuery());
        Selection<Keyed<T>> selection =
                Selection.of(entities, filter, sort, isSingle ? Math.min(end, offset + 1) : end);
        List<T> found = DefaultStateRepository.withoutKeys(selection.from(offset));
        long total = Math.min(most, selection.total());
        if (tree.isDelete()) {
            return delete(found);
        } else if (method.isPageQuery()) {
            return new PageImpl<>(found, page, total);
        } else if (method.isSliceQuery()) {
            return new SliceImpl<>(found, page, total > end);
        } else if (!isSingle) {
            return method.isStreamQuery() ? found.stream() : found;
        }
        long matches = Math.min(end, total) - offset;
        if (matches > 1) {
            throw new IncorrectResultSizeDataAccessException(1, (int) matches);
        }
        return found.isEmpty() ? null : found.get(0);
    }

    private static long most(Limit limit) {
        return limit.isLimited() ? limit.max() : Long.MAX_VALUE;
    }

    private @Nullable Object delete(List<T> found) {
        found.forEach(entities::delete);
        if (method.isCollectionQuery()) {
            return found;
        }
        if (method.isQueryForEntity()) {
            return found.isEmpty() ? null : found.get(0);
        }
        return (long) found.size();
    }

    /** The library's predicate for {@code In} matches nothing if it is given an array. */
    private static final class Criteria extends PredicateQueryCreator {

        Criteria(PartTree tree, ParameterAccessor parameters) {
            super(tree, parameters);
        }

        @Override
        protected Predicate<?> create(Part part, Iterator<Object> arguments) {
            if (part.getType() != Part.Type.IN && part.getType() != Part.Type.NOT_IN) {
                return super.create(part, arguments);
            }
            Object given = arguments.next();
            Object values = ObjectUtils.isArray(given) ? Arrays.asList(ObjectUtils.toObjectArray(given)) : given;
            return super.create(part, Collections.singleton(values).iterator());
        }
    }
}
