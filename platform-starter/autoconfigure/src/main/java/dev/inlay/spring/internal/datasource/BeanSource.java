package dev.inlay.spring.internal.datasource;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/** Opens connections as one {@code DataSource} bean does, or one target of a routing bean. */
final class BeanSource implements ConnectionSource {

    private static final Logger LOG = LoggerFactory.getLogger(BeanSource.class);

    /** Hosts and database. What precedes an {@code @} or follows them may be a password. */
    private static final Pattern ADDRESS = Pattern.compile("[^/?;]*//(?:[^?]*@)?([^?;]*)");

    private static final String SEARCH_PATH =
            "select format('select set_config(%L, %L, false)', 'search_path', current_setting('search_path')) where current_schema() is not null";

    private final String name;
    private final Supplier<@Nullable DataSource> dataSource;
    private final @Nullable Login initial;
    private final String url;

    /** Sets the search path that a decorator gives the application's connections; empty for none, null until it is known. */
    private volatile @Nullable String ofDecorator;

    private volatile boolean isKnownAsUnpooled;

    BeanSource(String name, Supplier<@Nullable DataSource> dataSource) {
        this.name = name;
        this.dataSource = dataSource;
        DataSource inner = Wrappers.innermost(current());
        this.initial = Logins.of(inner);
        this.url = initial == null ? Logins.urlOf(inner) : initial.url();
    }

    private DataSource current() {
        return Objects.requireNonNull(dataSource.get(), "the routing DataSource has lost its target");
    }

    String name() {
        return name;
    }

    boolean mayBePostgres() {
        return url.isEmpty() || url.split("[/?;]", 2)[0].contains(":postgresql");
    }

    /** Whether it certainly logs in to that database as that user, and can do so outside its pool. */
    boolean isSameAs(String otherUrl, @Nullable String otherUser) {
        return initial != null
                && databaseOf(url).equals(databaseOf(otherUrl))
                && (otherUser == null
                        || otherUser.isEmpty()
                        || otherUser.equals(initial.properties().getProperty("user")));
    }

    /** Without hosts, the parameters say where the server is, as for Cloud SQL. */
    private static String databaseOf(String url) {
        return url.contains(":///") ? url : url.split("\\?", 2)[0];
    }

    @Override
    public String address() {
        Matcher address = ADDRESS.matcher(url);
        return address.lookingAt() ? address.group(1) : "the DataSource '" + name + "'";
    }

    /** Asks a decorator on the thread that creates the beans, since it may look some up. If the database is down, the first login asks. */
    BeanSource prepared() {
        try {
            if (initial != null) {
                askDecorator(current());
            }
        } catch (SQLException e) {
            LOG.debug("The DataSource '{}' has no connection yet", name, e);
        }
        return this;
    }

    @Override
    public Login login() throws SQLException {
        try {
            DataSource bean = current();
            Login login = Logins.of(Wrappers.innermost(bean));
            if (login == null) {
                return new Login("", new Properties(), (noUrl, unused) -> openUnknown(bean), List.of());
            }
            askDecorator(bean);
            return login.then(ofDecorator);
        } catch (RuntimeException e) {
            // As when the service for access tokens is down.
            throw new SQLException("the settings of the DataSource '" + name + "' cannot be read", "08001", e);
        }
    }

    /** Only once, so that no later login waits for the pool. */
    private void askDecorator(DataSource bean) throws SQLException {
        if (ofDecorator == null) {
            ofDecorator = Wrappers.isDecorated(bean) ? searchPathOf(bean) : "";
        }
    }

    private String searchPathOf(DataSource bean) throws SQLException {
        try (Session session = new Session(bean.getConnection())) {
            return String.join("", session.query(SEARCH_PATH, row -> row.require(0, String.class)));
        } catch (SQLException | RuntimeException e) {
            // The schema must not depend on whether the database was available.
            if (e instanceof SQLException sql
                    && (e instanceof SQLTransientException
                            || e.getCause() instanceof NoSuchElementException
                            || String.valueOf(sql.getSQLState()).matches("(08|28|3D|53|57).*"))) {
                throw sql;
            }
            LOG.debug("The DataSource '{}' gives no connection outside a request, as without a tenant", name, e);
            return "";
        }
    }

    /** A pool would lack the connections that the components keep, and would get their session settings. */
    private Connection openUnknown(DataSource bean) throws SQLException {
        if (!isKnownAsUnpooled) {
            Connection physical;
            try (Connection probe = bean.getConnection()) {
                String product = probe.getMetaData().getDatabaseProductName();
                if (!product.equals("PostgreSQL")) {
                    throw unfit("leads to " + product + ", so the application has no PostgreSQL");
                }
                physical = (Connection)
                        probe.unwrap(ClassUtils.resolveClassName("org.postgresql.core.BaseConnection", null));
            }
            if (!physical.isClosed()) {
                throw unfit("is a pool whose settings Inlay cannot read, a "
                        + Wrappers.innermost(bean).getClass().getName());
            }
            isKnownAsUnpooled = true;
        }
        return bean.getConnection();
    }

    private InvalidComponentException unfit(String problem) {
        return new InvalidComponentException(
                "the DataSource '" + name + "' " + problem
                        + " (cure: put @InlayDataSource on a DataSource bean for PostgreSQL that has no pool, or that of HikariCP, Tomcat or DBCP; or set the metadata field 'connectionString')");
    }
}
