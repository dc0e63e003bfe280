package dev.inlay.component.pluggable.internal;

import com.google.protobuf.Any;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.codec.JsonCodec;
import dev.inlay.protocol.components.v1.Pagination;
import dev.inlay.protocol.components.v1.Query;
import dev.inlay.protocol.components.v1.QueryItem;
import dev.inlay.protocol.components.v1.QueryRequest;
import dev.inlay.protocol.components.v1.QueryResponse;
import dev.inlay.protocol.components.v1.Sorting;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateQuery.Sort;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;

/** Queries as protobuf messages. Their filters are JSON, as in Dapr's query API: <code>{"EQ": {"a.b": 1}}</code>. */
final class QueryMessages {

    private QueryMessages() {}

    static QueryRequest query(StateQuery query, JsonCodec json) {
        Query.Builder message = Query.newBuilder()
                .setPagination(Pagination.newBuilder()
                        .setLimit(query.limit())
                        .setToken(query.token() == null ? "" : query.token()));
        if (query.filter() != null) {
            filter(query.filter())
                    .forEach((operator, operand) -> message.putFilter(
                            operator,
                            Any.newBuilder()
                                    .setValue(UnsafeByteOperations.unsafeWrap(json.encode(operand)))
                                    .build()));
        }
        for (Sort sort : query.sort()) {
            message.addSort(Sorting.newBuilder()
                    .setKey(sort.key())
                    .setOrder(sort.descending() ? Sorting.Order.DESC : Sorting.Order.ASC));
        }
        return QueryRequest.newBuilder()
                .setQuery(message)
                .putAllMetadata(query.metadata())
                .build();
    }

    /** One operator with its operand. */
    private static Map<String, Object> filter(Filter filter) {
        return switch (filter) {
            case Compare compare -> Map.of(compare.operator().name(), Map.of(compare.key(), compare.value()));
            case In in -> Map.of("IN", Map.of(in.key(), in.values()));
            case And and -> Map.of("AND", filters(and.filters()));
            case Or or -> Map.of("OR", filters(or.filters()));
        };
    }

    private static List<Map<String, Object>> filters(List<Filter> filters) {
        return filters.stream().map(QueryMessages::filter).toList();
    }

    static StateQueryResult result(QueryResponse response) {
        List<StoreGetResult> items =
                response.getItemsList().stream().map(QueryMessages::item).toList();
        String token = response.getToken().isEmpty() ? null : response.getToken();
        return new StateQueryResult(items, token, response.getMetadataMap());
    }

    private static StoreGetResult item(QueryItem item) {
        if (!item.getError().isEmpty()) {
            return StoreGetResult.failed(item.getKey(), new IllegalStateException(item.getError()));
        }
        StoredValue value =
                PluggableStateMessages.value(item.getData(), item.getEtag(), item.getContentType(), Map.of());
        return value == null
                ? StoreGetResult.failed(item.getKey(), new IllegalStateException("the component sent no value"))
                : StoreGetResult.found(item.getKey(), value);
    }
}
