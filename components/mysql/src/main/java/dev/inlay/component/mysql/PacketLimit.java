package dev.inlay.component.mysql;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;

/**
 * The size of the largest statement. The server answers a larger one by closing the connection. A session keeps the limit that the server
 * had when it was opened.
 */
record PacketLimit(long bytes) implements SessionSetup {

    /** @param session one that {@link MySqlConnector} has opened */
    static PacketLimit of(Session session) {
        return (PacketLimit) session.setup();
    }
}
