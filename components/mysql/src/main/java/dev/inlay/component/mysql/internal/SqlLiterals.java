package dev.inlay.component.mysql.internal;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * Writes texts into a statement. With markers, MySQL's driver would parse each long statement, which costs more than the server's work on it.
 *
 * <p>Nothing is escaped, so the SQL mode does not matter: a text with a character that could end the literal is written as digits.
 */
final class SqlLiterals {

    private SqlLiterals() {}

    /** Has only ASCII characters. */
    static String of(String text) {
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            if (c < ' ' || c > '~' || c == '\'' || c == '\\') {
                return "_utf8mb4 x'" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'";
            }
        }
        return "'" + text + "'";
    }

    /** In parentheses, for {@code IN}. */
    static String list(Collection<String> texts) {
        return texts.stream().map(SqlLiterals::of).collect(Collectors.joining(", ", "(", ")"));
    }
}
