package dev.inlay.spring.internal.datasource;

import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.SqlProduct;
import java.util.Collection;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** How Alibaba's Druid opens a connection to MySQL. By reflection, so that no build needs the library. */
final class DruidLogin {

    static final String POOL = "com.alibaba.druid.pool.DruidAbstractDataSource";

    private DruidLogin() {}

    static boolean isPool(DataSource source) {
        return Stream.<Class<?>>iterate(source.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(POOL));
    }

    /** Null if a callback has the login, and for PostgreSQL, where the properties of such an application say which tables it has. */
    static @Nullable Login of(DataSource pool) {
        String url = LoginReader.urlOf(pool);
        if (!SqlProduct.MYSQL.hasUrl(url)
                || LoginReader.call(pool, "getPasswordCallback") != null
                || LoginReader.call(pool, "getUserCallback") != null) {
            return null;
        }
        Login login = LoginReader.ofDriver(
                        (String) LoginReader.call(pool, "getDriverClassName"),
                        url,
                        LoginReader.properties(
                                (Properties) LoginReader.call(pool, "getConnectProperties"),
                                (String) LoginReader.call(pool, "getUsername"),
                                (String) LoginReader.call(pool, "getPassword")))
                .inCatalog((String) LoginReader.call(pool, "getDefaultCatalog"));
        if (LoginReader.call(pool, "getConnectionInitSqls") instanceof Collection<?> statements) {
            for (Object statement : statements) {
                login = login.then(String.valueOf(statement));
            }
        }
        return login;
    }
}
