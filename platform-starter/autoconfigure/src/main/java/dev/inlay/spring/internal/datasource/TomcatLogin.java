package dev.inlay.spring.internal.datasource;

import dev.inlay.internal.sql.ConnectionSource.Login;
import javax.sql.DataSource;
import org.apache.tomcat.jdbc.pool.DataSourceProxy;
import org.apache.tomcat.jdbc.pool.PoolConfiguration;
import org.jspecify.annotations.Nullable;

/** How Tomcat's JDBC pool opens a connection. */
final class TomcatLogin {
    private TomcatLogin() {}

    /** Null if the pool has neither a URL nor a plain data source, as with XA. */
    static @Nullable Login of(DataSource source) {
        PoolConfiguration pool = ((DataSourceProxy) source).getPoolProperties();
        String password = pool.getPassword();
        if (pool.getDataSource() instanceof DataSource inner) {
            return LoginReader.ofUnpooled(inner, password == null ? null : pool.getUsername(), password)
                    .inCatalog(pool.getDefaultCatalog())
                    .then(pool.getInitSQL());
        }
        return pool.getDataSource() != null || pool.getUrl() == null
                ? null
                : LoginReader.ofDriver(
                                pool.getDriverClassName(),
                                pool.getUrl(),
                                LoginReader.properties(pool.getDbProperties(), pool.getUsername(), password))
                        .inCatalog(pool.getDefaultCatalog())
                        .then(pool.getInitSQL());
    }
}
