package dev.inlay.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the results of {@link StateClient#query}.
 *
 * @param <T> the type of the values
 * @param entries the matching entries, in the requested order
 * @param token the {@link StateQuery#token()} that requests the next page, or {@code null} if this is the last page
 */
public record StatePage<T>(
        List<StateEntry<T>> entries, @Nullable String token) {}
