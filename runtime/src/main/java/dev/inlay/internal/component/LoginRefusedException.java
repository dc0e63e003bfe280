package dev.inlay.internal.component;

import dev.inlay.internal.support.ErrorMessages;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A server has refused the user, the password or the database. A component puts this exception among the causes of its failure. The
 * failure is not permanent, because servers give the same answer for a user that a script is about to create.
 */
public final class LoginRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int MAX_DEPTH = 8;

    /** @param refusal the failure of the client, whose message is kept */
    public LoginRefusedException(Throwable refusal) {
        super(ErrorMessages.of(refusal), refusal);
    }

    /** Whether the failure or one of its causes is a refused login. */
    public static boolean isCauseOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_DEPTH)
                .anyMatch(LoginRefusedException.class::isInstance);
    }
}
