package dev.inlay.component.mongodb.internal;

import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.StateError;
import dev.inlay.internal.state.QueryScope;
import dev.inlay.internal.state.QueryTimes;
import dev.inlay.internal.state.TimeOrder;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateStoreException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * A query of Dapr's API for MongoDB. Keys are fields below the value, and operands are values: neither becomes an operator.
 *
 * @param offset the documents on earlier pages
 */
record MongoQuery(Bson filter, BsonDocument sort, int offset) {

    private static final Bson ALL = Filters.type(MongoDocuments.ID, BsonType.STRING);
    private static final Bson NONE = Filters.in(MongoDocuments.ID, List.of());
    private static final Pattern ARRAY_INDEX = Pattern.compile("\\.\\d+(\\.|$)");

    /** @throws StateStoreException if the query is malformed */
    static MongoQuery of(StateQuery query) {
        BsonDocument sort = new BsonDocument();
        query.sort().forEach(each -> sort.putIfAbsent(path(each.key()), new BsonInt32(each.descending() ? -1 : 1)));
        // Otherwise equal values could change their pages.
        sort.append(MongoDocuments.ID, new BsonInt32(1));
        Filter filter = query.filter();
        String prefix = QueryScope.keyPrefixOf(query);
        Bson own = prefix.isEmpty() ? ALL : Filters.regex(MongoDocuments.ID, "^" + Pattern.quote(prefix));
        return new MongoQuery(
                StateFilters.alive(filter == null ? own : Filters.and(own, condition(filter))),
                sort,
                offset(query.token()));
    }

    /** The filter for the documents of the query that are in one of these seconds. */
    Bson within(List<TimeOrder.Second> seconds) {
        return Filters.and(
                filter, Filters.or(seconds.stream().map(MongoQuery::inSecond).toList()));
    }

    private static Bson inSecond(TimeOrder.Second second) {
        String path = path(second.key());
        List<Bson> conditions = new ArrayList<>(List.of(
                Filters.gte(path, second.time().low()),
                Filters.lte(path, second.time().high())));
        second.equal().forEach((key, json) -> {
            RawValue value = JsonToBson.convert(json.getBytes(StandardCharsets.UTF_8), MongoDocuments.MAX_SIZE);
            if (value != null) {
                conditions.add(Filters.eq(path(key), value.decoded()));
            }
        });
        return Filters.and(conditions);
    }

    /**
     * The query as a pipeline that sorts the timestamps of a window by time.
     *
     * @param limit 0 for none
     */
    List<Bson> sortedByTime(TimeOrder.Window window, int limit) {
        Document keys = new Document();
        BsonDocument order = new BsonDocument();
        sort.forEach((path, direction) -> {
            if (ARRAY_INDEX.matcher(path).find()) {
                // An expression would take the index for the name of a field.
                order.append(path, direction);
            } else {
                String name = "_sort" + keys.size();
                keys.append(name, MongoTimes.sortKey(path, direction.asInt32().getValue() < 0));
                order.append(name, direction);
            }
        });
        List<Bson> stages = new ArrayList<>(List.of(Aggregates.match(filter), Aggregates.sort(sort)));
        addRange(stages, window.start(), window.size());
        stages.add(new Document("$addFields", keys));
        stages.add(Aggregates.sort(order));
        addRange(stages, window.pageStart(), limit);
        return stages;
    }

    private static void addRange(List<Bson> stages, long start, long size) {
        stages.add(new Document("$skip", start));
        if (size > 0) {
            stages.add(new Document("$limit", size));
        }
    }

    private static int offset(@Nullable String token) {
        if (token == null || token.isEmpty()) {
            return 0;
        }
        if (!token.matches("\\d{1,9}")) {
            throw malformed("the token is not one of this store (expected: that of the previous page)");
        }
        return Integer.parseInt(token);
    }

    private static Bson condition(Filter filter) {
        return switch (filter) {
            case Compare compare -> comparison(compare);
            case In in ->
                Filters.in(
                        path(in.key()),
                        in.values().stream().map(MongoQuery::operand).toList());
            case And and -> and.filters().isEmpty() ? ALL : Filters.and(conditions(and.filters()));
            case Or or -> or.filters().isEmpty() ? NONE : Filters.or(conditions(or.filters()));
        };
    }

    private static List<Bson> conditions(List<Filter> filters) {
        return filters.stream().map(MongoQuery::condition).toList();
    }

    private static Bson comparison(Compare compare) {
        String operator = switch (compare.operator()) {
            case EQ -> "$eq";
            case NEQ -> "$ne";
            case GT -> "$gt";
            case GTE -> "$gte";
            case LT -> "$lt";
            case LTE -> "$lte";
        };
        QueryTimes.Bound time = QueryTimes.bound(compare);
        if (time != null) {
            return MongoTimes.condition(path(compare.key()), compare.operator(), time);
        }
        return new BsonDocument(path(compare.key()), new BsonDocument(operator, operand(compare.value())));
    }

    private static String path(String key) {
        for (String name : key.split("\\.", -1)) {
            if (name.isEmpty() || !JsonToBson.isPlainName(name)) {
                throw malformed("the query has the key '" + key
                        + "' (expected: names of fields, separated by dots, none of which begins with $)");
            }
        }
        return MongoDocuments.VALUE + "." + key;
    }

    /** Converted as saved values are, so that it equals them. */
    private static BsonValue operand(@Nullable Object value) {
        RawValue operand = JsonToBson.convert(JsonCodec.standard().encode(value), MongoDocuments.MAX_SIZE);
        if (operand == null) {
            throw malformed("the query compares with a value that MongoDB cannot hold (expected: a text, a number, a"
                    + " boolean, or JSON without names that begin with $)");
        }
        return operand.decoded();
    }

    private static StateStoreException malformed(String message) {
        return new StateStoreException(StateError.MALFORMED, message, null);
    }
}
