package dev.inlay.formats;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

/** Each method loads fixtures of the bakery, and returns the arguments with which the application finds them. */
final class BakeryStores {

    private BakeryStores() {}

    /** The outbox and the inbox. */
    static String h2(String fixture) throws IOException, SQLException {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa";
        try (Connection database = DriverManager.getConnection(url);
                Statement statement = database.createStatement()) {
            new Fixture(fixture).loadInto(database);
            // Otherwise the relay would wait for the lease of the writer to end.
            statement.execute("DELETE FROM inlay_outbox_lease");
        }
        return "--spring.datasource.url=" + url;
    }

    static List<String> sqlite(String fixture, String h2Fixture, Path folder) throws IOException, SQLException {
        return withoutCluster(h2Fixture, "sqlite", "connectionString=" + LoadedStore.sqlite(fixture, folder));
    }

    /** @param connection the metadata by which the broker and the state store find their data, as {@code name=value} */
    static List<String> withoutCluster(String h2Fixture, String type, String connection)
            throws IOException, SQLException {
        return List.of(
                h2(h2Fixture),
                "--inlay.components.pubsub.type=pubsub." + type,
                "--inlay.components.pubsub.metadata." + connection,
                "--inlay.components.statestore.type=state." + type,
                "--inlay.components.statestore.metadata." + connection,
                "--inlay.components.statestore.metadata.actorStateStore=true");
    }
}
