package dev.inlay.formats.clinic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the payloads of the clinic in what a database stores, also inside of base64. */
public final class Payloads {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{16,}");

    /** A job in an outbox is base64 in JSON, which a store may encode once more. */
    private static final int MAX_NESTING = 3;

    private final Set<String> places = new TreeSet<>();

    /** Those of {@link RunningClinic#PLACES} that were found. */
    Set<String> places() {
        return places;
    }

    /** Reads each column of each table. */
    public void searchDatabase(String url) throws SQLException {
        try (Connection database = DriverManager.getConnection(url);
                Statement statement = database.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet found = database.getMetaData()
                    .getTables(database.getCatalog(), database.getSchema(), "%", new String[] {"TABLE"})) {
                while (found.next()) {
                    tables.add(found.getString("TABLE_NAME"));
                }
            }
            for (String table : tables) {
                try (ResultSet rows = statement.executeQuery("select * from " + table)) {
                    while (rows.next()) {
                        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                            search(content(rows.getObject(column)));
                        }
                    }
                }
            }
        }
    }

    private static @Nullable Object content(@Nullable Object column) throws SQLException {
        return switch (column) {
            case Blob blob -> blob.getBytes(1, (int) blob.length());
            case Clob clob -> clob.getSubString(1, (int) clob.length());
            case null, default -> column;
        };
    }

    /** @param value bytes, or anything whose text is its content */
    public void search(@Nullable Object value) {
        search(value instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : String.valueOf(value), MAX_NESTING);
    }

    private void search(String text, int nesting) {
        RunningClinic.PLACES.stream()
                .filter(place -> text.contains("secret-of-" + place))
                .forEach(places::add);
        if (nesting > 0) {
            BASE64.matcher(text).results().forEach(run -> {
                // The run may begin with letters that precede the base64.
                for (int skipped = 0; skipped < 4; skipped++) {
                    String digits = run.group().substring(skipped);
                    String whole = digits.length() % 4 == 1 ? digits.substring(0, digits.length() - 1) : digits;
                    search(new String(Base64.getDecoder().decode(whole), ISO_8859_1), nesting - 1);
                }
            });
        }
    }
}
