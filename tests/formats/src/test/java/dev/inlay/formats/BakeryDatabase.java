package dev.inlay.formats;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** The outbox and the inbox of the bakery, in H2. */
final class BakeryDatabase {

    private BakeryDatabase() {}

    /** Returns the argument with which the application finds the new database. */
    static String load(String name) throws IOException, SQLException {
        String url = "jdbc:h2:mem:bakery-" + name + ";DB_CLOSE_DELAY=-1;USER=sa";
        try (Connection database = DriverManager.getConnection(url);
                Statement statement = database.createStatement()) {
            new Fixture("after-29c4e4d7/bakery-h2.sql").loadInto(database);
            // Otherwise the relay would wait for the lease of the writer to end.
            statement.execute("DELETE FROM inlay_outbox_lease");
        }
        return "--spring.datasource.url=" + url;
    }
}
