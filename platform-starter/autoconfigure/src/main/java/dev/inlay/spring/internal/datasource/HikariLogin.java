package dev.inlay.spring.internal.datasource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.PropertyElf;
import com.zaxxer.hikari.util.UtilityElf;
import dev.inlay.internal.sql.ConnectionSource.Login;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** How HikariCP opens a connection. Reading it does not start the pool. */
final class HikariLogin {

    /** With this, version 6 and later ask the getters that subclasses override for access tokens, as earlier versions do. */
    private static final String ASKS_GETTERS = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";

    private HikariLogin() {}

    /** Null if the pool gets its connections from JNDI. */
    static @Nullable Login of(DataSource source) {
        HikariDataSource pool = (HikariDataSource) source;
        Object provider = LoginReader.call(pool, "getCredentialsProvider");
        Object credentials = provider == null && Boolean.getBoolean(ASKS_GETTERS)
                ? null
                : LoginReader.call(provider == null ? pool : provider, "getCredentials");
        Login login = credentials == null
                ? of(pool, pool.getUsername(), pool.getPassword())
                : of(pool, ((Credentials) credentials).getUsername(), ((Credentials) credentials).getPassword());
        return login == null
                ? null
                : login.inCatalog(pool.getCatalog()).inSchema(pool.getSchema()).then(pool.getConnectionInitSql());
    }

    private static @Nullable Login of(HikariDataSource pool, @Nullable String user, @Nullable String password) {
        DataSource inner = pool.getDataSource();
        if (inner == null && pool.getDataSourceClassName() != null) {
            inner = UtilityElf.createInstance(pool.getDataSourceClassName(), DataSource.class);
            PropertyElf.setTargetFromProperties(inner, pool.getDataSourceProperties());
        }
        if (inner != null) {
            return LoginReader.ofUnpooled(inner, user, password);
        }
        return pool.getJdbcUrl() == null
                ? null
                : LoginReader.ofDriver(
                        pool.getDriverClassName(),
                        pool.getJdbcUrl(),
                        LoginReader.properties(pool.getDataSourceProperties(), user, password));
    }
}
