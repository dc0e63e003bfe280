package dev.inlay.spring.internal.datasource;

import dev.inlay.internal.sql.ConnectionSource.Login;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.ConnectionFactory;
import org.apache.commons.dbcp2.DriverConnectionFactory;

/** How Commons DBCP opens a connection. */
final class DbcpLogin {
    private DbcpLogin() {}

    static Login of(DataSource source) {
        BasicDataSource pool = (BasicDataSource) source;
        ConnectionFactory factory =
                (ConnectionFactory) Objects.requireNonNull(LoginReader.call(pool, "createConnectionFactory"));
        Login login =
                factory instanceof DriverConnectionFactory plain && plain.getClass() == DriverConnectionFactory.class
                        ? LoginReader.ofDriver(plain.getDriver(), plain.getConnectionString(), plain.getProperties())
                        : new Login(
                                LoginReader.urlOf(pool),
                                new Properties(),
                                (url, unused) -> factory.createConnection(),
                                List.of());
        for (String statement : pool.getConnectionInitSqls()) {
            login = login.then(statement);
        }
        return login.inCatalog(pool.getDefaultCatalog()).inSchema(pool.getDefaultSchema());
    }
}
