package dev.inlay.internal.sql;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The current row of a result, valid only during the call of its reader. Every driver has these types: {@code String}, {@code Boolean},
 * {@code Integer}, {@code Long}, {@code byte[]} and {@code Instant}.
 */
public interface Row {

    /** @param index from 0 */
    <T> @Nullable T get(int index, Class<T> type);

    <T> @Nullable T get(String column, Class<T> type);

    /** The value of a column that is never NULL. */
    default <T> T require(int index, Class<T> type) {
        return Objects.requireNonNull(get(index, type));
    }

    /** The value of a column that is never NULL. */
    default <T> T require(String column, Class<T> type) {
        return Objects.requireNonNull(get(column, type), column);
    }
}
