package dev.inlay.formats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A dump of what a release has stored. Its first lines say how it was written. Never change one.
 *
 * @param name the release and the file, as {@code 002a84f9/state.sql}
 */
public record Fixture(String name) {

    public String text() throws IOException {
        // From each module in tests.
        return Files.readString(Path.of("../formats/fixtures", name));
    }

    /** For a fixture that has a name, a space and a stored text in each line. */
    public String entry(String entry) throws IOException {
        return text().lines()
                .filter(line -> line.startsWith(entry + " "))
                .map(line -> line.substring(entry.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    /** Executes its SQL statements. */
    public void loadInto(Connection database) throws IOException, SQLException {
        try (Statement statement = database.createStatement()) {
            if (database.getMetaData().getDatabaseProductName().equals("SQLite")) {
                // Only this method executes more than the first statement.
                statement.executeUpdate(text());
            } else {
                statement.execute(text());
            }
        }
    }
}
