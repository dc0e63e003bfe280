package dev.inlay.component.mongodb.internal;

import com.mongodb.client.model.Filters;
import dev.inlay.internal.state.QueryTimes;
import dev.inlay.state.StateQuery.Operator;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonRegularExpression;
import org.bson.Document;
import org.bson.conversions.Bson;

/** Compares and sorts the texts of UTC timestamps by time. */
final class MongoTimes {

    private static final int FRACTION_START = "2025-03-01T10:00:00.".length();
    private static final int DIGITS = 9;

    private MongoTimes() {}

    /**
     * Has alternatives, each of which tests one value, so it holds for an array if it does for one element. The range beside them
     * follows from each alternative. It is for the index: MongoDB intersects the ranges of two conditions, but not their alternatives.
     *
     * @param operator neither EQ nor NEQ
     */
    static Bson condition(String path, Operator operator, QueryTimes.Bound time) {
        String fraction = time.padded().substring(FRACTION_START, FRACTION_START + DIGITS);
        // As text, a timestamp with the first digits of the fraction is greater, because its Z follows all digits.
        List<String> same = new ArrayList<>();
        List<String> earlier = new ArrayList<>();
        for (int length = 0; length <= DIGITS; length++) {
            String text = time.low() + (length == 0 ? "" : ".") + fraction.substring(0, length) + "Z";
            (QueryTimes.padded(text).equals(time.padded()) ? same : earlier).add(text);
        }
        List<Bson> alternatives = new ArrayList<>();
        if (operator == Operator.GTE || operator == Operator.LTE) {
            alternatives.add(Filters.in(path, same));
        }
        boolean isEarlier = operator == Operator.LT || operator == Operator.LTE;
        if (isEarlier) {
            alternatives.add(Filters.lt(path, time.padded()));
            alternatives.add(Filters.in(path, earlier));
        } else {
            alternatives.add(Filters.gt(path, time.high()));
            alternatives.add(Filters.in(path, laterInSecond(time.low(), fraction)));
        }
        Bson range = isEarlier ? Filters.lte(path, time.high()) : Filters.gte(path, time.low());
        return Filters.and(range, Filters.or(alternatives));
    }

    /** A pattern for each digit at which a fraction can be greater. MongoDB would search the whole index for one with a bar. */
    private static List<BsonRegularExpression> laterInSecond(String second, String fraction) {
        List<BsonRegularExpression> patterns = new ArrayList<>();
        for (int i = 0; i < DIGITS; i++) {
            int digit = fraction.charAt(i) - '0';
            if (digit < 9) {
                patterns.add(new BsonRegularExpression(
                        "^" + second + "\\." + fraction.substring(0, i) + "[" + (digit + 1) + "-9]"));
            }
        }
        return patterns;
    }

    /** An expression for the value that a sort uses, with a timestamp as {@link QueryTimes#padded}. */
    static Document sortKey(String path, boolean isDescending) {
        String field = "$" + path;
        Document text = call("$cond", call("$eq", call("$type", field), "string"), field, "");
        Document isTimestamp =
                new Document("$regexMatch", new Document("input", text).append("regex", QueryTimes.PATTERN));
        Document fraction =
                new Document("$rtrim", new Document("input", call("$substrCP", text, 20, 10)).append("chars", "Z"));
        Document nineDigits = call("$substrCP", call("$concat", fraction, "000000000"), 0, 9);
        Document padded = call("$concat", call("$substrCP", text, 0, 19), ".", nineDigits, "Z");
        Document element = new Document(isDescending ? "$max" : "$min", field);
        return call("$cond", isTimestamp, padded, call("$cond", call("$isArray", field), element, field));
    }

    private static Document call(String operator, Object... arguments) {
        return new Document(operator, List.of(arguments));
    }
}
