package dev.inlay.component.sqlite.internal;

import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import org.jspecify.annotations.Nullable;

/** A SQLite database cannot be opened. The message names the database, the cause and the cure. */
public final class SqliteOpenException extends InlayException implements PermanentFailure {

    private final boolean isPermanent;

    SqliteOpenException(SqliteAddress address, String problem, @Nullable Throwable cause) {
        this(address, problem, cause, false);
    }

    /** @param isPermanent whether another attempt would fail as well */
    SqliteOpenException(SqliteAddress address, String problem, @Nullable Throwable cause, boolean isPermanent) {
        super(CommonError.INTERNAL, address.displayName() + " cannot be opened: " + problem, cause);
        this.isPermanent = isPermanent;
    }

    @Override
    public boolean isPermanent() {
        return isPermanent;
    }
}
