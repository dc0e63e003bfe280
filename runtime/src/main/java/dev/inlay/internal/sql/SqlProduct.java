package dev.inlay.internal.sql;

/** The databases that have their own statements. */
public enum SqlProduct {
    SQLITE("SQLite"),
    POSTGRESQL("PostgreSQL"),
    /** MariaDB, too. */
    MYSQL("MySQL");

    private final String displayName;

    SqlProduct(String displayName) {
        this.displayName = displayName;
    }

    /** The name in messages. */
    public String displayName() {
        return displayName;
    }

    /** Whether a driver means this database by the product name in its metadata. */
    public boolean hasName(String productName) {
        return displayName.equals(productName) || (this == MYSQL && productName.equals("MariaDB"));
    }

    /** Whether a JDBC URL is for this database, also behind a wrapping driver. */
    public boolean hasUrl(String url) {
        String scheme = url.split("[/?;]", 2)[0];
        return switch (this) {
            case SQLITE -> scheme.contains(":sqlite");
            case POSTGRESQL -> scheme.contains(":postgresql");
            case MYSQL -> scheme.contains(":mysql") || scheme.contains(":mariadb");
        };
    }
}
