package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.Map;

/** Where the tables of one component are. */
interface TableLocation {

    /** Where a new session finds or creates them. */
    TableLocation OF_SESSION = (session, initialSettings) -> Map.of();

    /** The same for the properties of an application. Its tables must still be found when it connects with its {@code DataSource} later. */
    TableLocation OF_PROPERTIES = new TableLocation() {
        @Override
        public Map<String, String> settings(Session session, InitialSettings initialSettings) {
            return Map.of();
        }

        @Override
        public boolean isChosenByUser() {
            return false;
        }
    };

    /** Whether new tables are certainly in the schema that the user means, and so get the comment of {@link FormerTables}. */
    default boolean isChosenByUser() {
        return true;
    }

    /** The settings with which a session reaches them; the same for each call. Blocks. */
    Map<String, String> settings(Session session, InitialSettings initialSettings) throws SQLException;
}
