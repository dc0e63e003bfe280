package dev.inlay.component.mongodb.internal;

import static dev.inlay.component.mongodb.internal.MongoDocuments.ID;

import com.mongodb.client.model.Filters;
import dev.inlay.state.StateStore;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonRegularExpression;
import org.bson.conversions.Bson;

/** Finds documents by their keys. */
final class StateFilters {

    /** MongoDB deletes expired documents only once a minute. */
    static final BsonDocument IS_ALIVE =
            BsonDocument.parse("{$or: [{$eq: [{$ifNull: ['$_ttl', null]}, null]}, {$gt: ['$_ttl', '$$NOW']}]}");

    private StateFilters() {}

    static Bson alive(Bson filter) {
        return Filters.and(filter, Filters.expr(IS_ALIVE));
    }

    static Bson key(String key) {
        return Filters.eq(ID, key);
    }

    /** The keys of {@link StateStore#deleteWithPrefix}. */
    static Bson directlyBelow(String prefix) {
        return matching(prefix, quote(prefix) + "(?!.*\\|\\|)");
    }

    /** The keys of {@link StateStore#keysLike}. */
    static Bson like(String pattern) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        StringBuilder prefix = new StringBuilder();
        boolean hasWildcard = false;
        int[] points = pattern.codePoints().toArray();
        int next = 0;
        while (next < points.length) {
            int point = points[next++];
            if (point == '%') {
                parts.add(part.toString());
                part.setLength(0);
                hasWildcard = true;
            } else if (point == '_') {
                part.append('.');
                hasWildcard = true;
            } else {
                String literal = Character.toString(point == '\\' && next < points.length ? points[next++] : point);
                part.append(quote(literal));
                prefix.append(hasWildcard ? "" : literal);
            }
        }
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < parts.size(); i++) {
            // The first place of a part is as good as any. Without atomic groups, each % would multiply the effort.
            regex.append(i == 0 ? parts.get(i) : "(?>.*?" + parts.get(i) + ")");
        }
        return matching(prefix.toString(), regex + (parts.isEmpty() ? "" : ".*") + part + "\\z");
    }

    /** The range lets the server use its index, which it derives from simple expressions only. */
    private static Bson matching(String prefix, String regex) {
        List<Bson> conditions = new ArrayList<>();
        conditions.add(new BsonDocument(ID, new BsonRegularExpression("^" + regex, "s")));
        conditions.add(Filters.gte(ID, prefix));
        int last = prefix.length() - 1;
        if (last >= 0 && prefix.charAt(last) < Character.MIN_SURROGATE - 1) {
            conditions.add(Filters.lt(ID, prefix.substring(0, last) + (char) (prefix.charAt(last) + 1)));
        }
        return Filters.and(conditions);
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder();
        text.codePoints().forEach(point -> {
            if (point == 0) {
                quoted.append("\\x00");
            } else {
                quoted.append(point < 128 && !Character.isLetterOrDigit(point) ? "\\" : "")
                        .appendCodePoint(point);
            }
        });
        return quoted.toString();
    }
}
