package dev.inlay.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is underneath the application's connection pool. Its connections never enter that pool. Thread-safe. */
public interface ConnectionSource {

    /** Where the database is, for messages. Without a password. */
    String address();

    /** The URL of this moment without its parameters, which is cheaper to read than a login; empty if it is not known. May block. */
    String url();

    /** How the application would open a connection now. May block, as for an access token. */
    Login login() throws SQLException;

    /** False if the application may choose another schema than the logins have. Valid after the first login. */
    boolean isSchemaKnown();

    /** A driver, or a data source, which has settings of its own and ignores both arguments. */
    interface Opener {
        Connection open(String url, Properties properties) throws SQLException;
    }

    /**
     * The settings of one moment.
     *
     * @param url empty if it is not known
     * @param properties for the driver, with user and password
     * @param initSql what a new connection executes first
     */
    record Login(String url, Properties properties, Opener opener, List<String> initSql) {

        /** The same with one more statement at the end, unless that is null or blank. */
        public Login then(@Nullable String statement) {
            return statement == null || statement.isBlank()
                    ? this
                    : new Login(
                            url,
                            properties,
                            opener,
                            Stream.concat(initSql.stream(), Stream.of(statement))
                                    .toList());
        }

        /** The same with the effect of {@link Connection#setCatalog}, which only MySQL has, unless the catalog is null. */
        public Login inCatalog(@Nullable String catalog) {
            return catalog == null || catalog.isEmpty() || !SqlProduct.MYSQL.hasUrl(url)
                    ? this
                    : then("use `" + catalog.replace("`", "``") + '`');
        }

        /** The same with the effect of {@link Connection#setSchema}, which MySQL lacks, unless the schema is null. */
        public Login inSchema(@Nullable String schema) {
            return schema == null || schema.isEmpty() || SqlProduct.MYSQL.hasUrl(url)
                    ? this
                    : then("set search_path to \"" + schema.replace("\"", "\"\"") + '"');
        }

        /** The URL and the properties contain the password. */
        @Override
        public String toString() {
            return "a login";
        }
    }
}
