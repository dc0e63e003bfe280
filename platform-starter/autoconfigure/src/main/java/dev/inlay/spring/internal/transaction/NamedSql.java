package dev.inlay.spring.internal.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.util.ConcurrentLruCache;

/**
 * A statement with named parameters.
 *
 * @param texts what stands before each parameter, and after the last one
 */
record NamedSql(List<String> texts, List<String> names) {

    /** A parameter, or what may contain a colon without being one: a literal, a quoted name, a comment, a cast. */
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|--.*|(?s:/\\*.*?\\*/)|::|:(\\w+)");

    /** Longer statements insert many rows, and seldom repeat. */
    private static final int MAX_CACHED_LENGTH = 2_000;

    private static final ConcurrentLruCache<String, NamedSql> CACHE = new ConcurrentLruCache<>(256, NamedSql::parse);

    static NamedSql of(String statement) {
        return statement.length() > MAX_CACHED_LENGTH ? parse(statement) : CACHE.get(statement);
    }

    private static NamedSql parse(String statement) {
        List<String> texts = new ArrayList<>();
        List<String> names = new ArrayList<>();
        int end = 0;
        Matcher token = TOKEN.matcher(statement);
        while (token.find()) {
            if (token.group(1) != null) {
                texts.add(statement.substring(end, token.start()));
                names.add(token.group(1));
                end = token.end();
            }
        }
        texts.add(statement.substring(end));
        return new NamedSql(texts, names);
    }

    /** Returns the statement as JDBC takes it, and adds its parameters to the list. A collection has a parameter for each element. */
    String positional(Map<String, ?> values, List<@Nullable Object> parameters) {
        StringBuilder sql = new StringBuilder(texts.get(0));
        for (int index = 0; index < names.size(); index++) {
            String marker = "?";
            for (Object element : elements(values, names.get(index))) {
                parameters.add(element);
                sql.append(marker);
                marker = ", ?";
            }
            sql.append(texts.get(index + 1));
        }
        return sql.toString();
    }

    private static Collection<?> elements(Map<String, ?> values, String name) {
        if (!values.containsKey(name)) {
            throw new InvalidDataAccessApiUsageException("the SQL parameter '" + name + "' has no value");
        }
        Object value = values.get(name);
        return value instanceof Collection<?> several ? several : Collections.singleton(value);
    }
}
