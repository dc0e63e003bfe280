package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.Map;

/** Where the tables of one component are. */
interface TableLocation {

    /** Where a new session finds or creates them. */
    TableLocation OF_SESSION = (session, baseline) -> Map.of();

    /** The settings with which a session reaches them; the same for each call. Blocks. */
    Map<String, String> settings(Session session, Baseline baseline) throws SQLException;
}
