package dev.inlay.internal.sql;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Gives work the session settings that it needs, although users with other needs share the connections. */
public interface SessionSetup {

    /** Takes the session as it is. */
    SessionSetup NONE = new SessionSetup() {};

    /** Changes the settings if the session has those of another {@linkplain Session#setup setup}, and runs the work. */
    default <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        return work.run(session);
    }
}
