package dev.inlay.component.postgres.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A caller's SQL as a prepared statement of JDBC must have it.
 *
 * <p>The driver numbers each {@code ?} as the next parameter, and leaves {@code $1} alone. So only the first use of a parameter becomes a
 * {@code ?}, and later uses get its new number: the server still sees one parameter, and infers one type for it.
 *
 * @param jdbc the text, in which PostgreSQL's operator {@code ?} is doubled
 * @param indexes which of the caller's parameters each {@code ?} takes, from 0
 * @param isOneStatement whether nothing but comments follows a semicolon
 */
record ScriptText(String jdbc, List<Integer> indexes, boolean isOneStatement) {

    private static final Pattern PARAMETER = Pattern.compile("(?<![\\w$\\x{80}-\\x{10ffff}])\\$(\\d{1,5})(?!\\d)");

    /** Skips quotes and comments with the driver's own rules. */
    static ScriptText of(String sql) {
        JdbcDriver driver = JdbcDriver.get();
        char[] text = sql.toCharArray();
        Matcher parameter = PARAMETER.matcher(sql).useTransparentBounds(true);
        StringBuilder jdbc = new StringBuilder();
        Map<Integer, Integer> numbers = new LinkedHashMap<>();
        boolean hasEnded = false;
        boolean isOneStatement = true;
        int start = 0;
        while (start < text.length) {
            char first = text[start];
            int end = Math.min(driver.lastOfToken(text, start) + 1, text.length);
            boolean isComment = end > start + 1 && (first == '-' || first == '/');
            isOneStatement &= !hasEnded || isComment || first == ';' || Character.isWhitespace(first);
            hasEnded |= first == ';';
            if (first == '$' && parameter.region(start, text.length).lookingAt()) {
                Integer earlier = numbers.putIfAbsent(Integer.parseInt(parameter.group(1)) - 1, numbers.size() + 1);
                // The space keeps the marker apart from an operator that ends with a question mark.
                jdbc.append(earlier == null ? " ? " : "$" + earlier);
                end = parameter.end();
            } else if (!hasEnded) {
                jdbc.append(first == '?' ? "?" : "").append(text, start, end - start);
            }
            start = end;
        }
        return new ScriptText(jdbc.toString(), List.copyOf(numbers.keySet()), isOneStatement);
    }
}
