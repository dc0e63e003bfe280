package dev.inlay.spring.internal.datasource;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.JdbcUrl;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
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

    static final String PHYSICAL_CONNECTION = "org.postgresql.core.BaseConnection";
    static final String MYSQL_CONNECTION = "com.mysql.cj.jdbc.JdbcConnection";
    static final String MARIADB_CONNECTION = "org.mariadb.jdbc.Connection";

    private static final Logger LOG = LoggerFactory.getLogger(BeanSource.class);

    /** Hosts and database. What precedes an {@code @} or follows them may be a password. */
    private static final Pattern ADDRESS = Pattern.compile("[^/?;]*//(?:[^?]*@)?([^?;]*)");

    /** The parameters that choose the user or the server, as those of the socket factories for Cloud SQL and AlloyDB. */
    private static final Pattern OF_IDENTITY = Pattern.compile(
            "(?i)user|service|(pg)?(host|port|dbname)|socketFactoryArg|unixSocketPath|.*instance(name)?");

    private static final String SEARCH_PATH =
            "select format('select set_config(%L, %L, false)', 'search_path', current_setting('search_path')) where current_schema() is not null or ?";

    /** Without {@code from}, with which Druid's firewall would refuse the function. */
    private static final String MYSQL_DATABASE =
            "select coalesce(concat('use `', replace(database(), '`', '``'), '`'), '')";

    private final String name;
    private final SqlProduct product;
    private final Supplier<@Nullable DataSource> dataSource;
    private final @Nullable Login initial;
    private final String url;

    /** Sets the search path or database that a decorator gives the application's connections; empty for none, null until it is known. */
    private volatile @Nullable String ofDecorator;

    private volatile boolean isKnownAsUnpooled;
    private volatile boolean isSchemaKnown = true;
    private volatile boolean followsMissingSchema = true;

    BeanSource(String name, SqlProduct product, Supplier<@Nullable DataSource> dataSource) {
        this.product = product;
        this.name = name;
        this.dataSource = dataSource;
        DataSource inner = DataSourceWrappers.innermost(current());
        this.initial = LoginReader.of(inner);
        this.url = initial == null ? LoginReader.urlOf(inner) : initial.url();
    }

    private DataSource current() {
        return Objects.requireNonNull(dataSource.get(), "the routing DataSource has lost its target");
    }

    String name() {
        return name;
    }

    /** Whether it may lead to the wanted kind of database. */
    boolean mayFit() {
        // The driver of AWS Secrets Manager takes the name of a secret instead.
        return !url.startsWith("jdbc") || product.hasUrl(url);
    }

    /**
     * Whether it does lead to that kind. Connects if the URL does not say so.
     *
     * @throws InvalidComponentException if it cannot
     */
    boolean fits() {
        if (url.startsWith("jdbc")) {
            return product.hasUrl(url);
        }
        try (Connection probe = current().getConnection()) {
            return product.hasName(probe.getMetaData().getDatabaseProductName());
        } catch (SQLException | RuntimeException e) {
            throw new InvalidComponentException(
                    "the DataSource '" + name + "' gives no connection: " + ErrorMessages.of(e), e);
        }
    }

    /** Whether it certainly logs in to that database as that user, and can do so outside its pool. */
    boolean isSameAs(String otherUrl, Map<String, String> otherProperties) {
        if (initial == null) {
            return false;
        }
        Map<String, String> own = identity(url, initial.properties());
        Map<String, String> other = identity(otherUrl, otherProperties);
        if (!other.containsKey("user")) {
            own.remove("user");
        }
        return own.equals(other);
    }

    private static Map<String, String> identity(String url, Map<?, ?> properties) {
        Map<String, String> settings = new HashMap<>();
        properties.forEach((name, value) -> settings.put(String.valueOf(name), String.valueOf(value)));
        JdbcUrl parsed = new JdbcUrl(url);
        settings.putAll(parsed.parameters());
        settings.keySet().removeIf(name -> !OF_IDENTITY.matcher(name).matches());
        settings.put("url", parsed.base());
        return settings;
    }

    @Override
    public String url() {
        try {
            return new JdbcUrl(LoginReader.urlOf(DataSourceWrappers.innermost(current()))).base();
        } catch (RuntimeException whileItsScopeCloses) {
            return "";
        }
    }

    boolean hasUrl(String other) {
        return url.equals(other);
    }

    /** Whether its URL alone decides on the schema. */
    boolean hasSchemaOfUrl() {
        return initial != null
                && initial.initSql().isEmpty()
                && !initial.properties().containsKey("currentSchema")
                && !DataSourceWrappers.isDecorated(current());
    }

    @Override
    public boolean isSchemaKnown() {
        return isSchemaKnown;
    }

    @Override
    public String address() {
        return Objects.requireNonNullElse(addressIn(url), "the DataSource '" + name + "'");
    }

    /** Null if the URL has none, or if its hosts have properties, among which MySQL's driver allows a password. */
    static @Nullable String addressIn(String url) {
        Matcher address = ADDRESS.matcher(url);
        return address.lookingAt() && !address.group(1).contains("=") ? address.group(1) : null;
    }

    /** With properties, a program has always started although its decorator chooses a schema that does not exist. */
    BeanSource ignoringMissingSchema() {
        followsMissingSchema = false;
        return this;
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
            Login login = LoginReader.of(DataSourceWrappers.innermost(bean));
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
            boolean isDecorated = DataSourceWrappers.isDecorated(bean);
            String statement = isDecorated ? searchPathOf(bean) : "";
            isSchemaKnown = !isDecorated || !statement.isEmpty();
            ofDecorator = statement;
        }
    }

    private String searchPathOf(DataSource bean) throws SQLException {
        try (Session session = new Session(bean.getConnection())) {
            Function<Row, String> text = row -> row.require(0, String.class);
            return String.join(
                    "",
                    product == SqlProduct.MYSQL
                            ? session.query(MYSQL_DATABASE, text)
                            : session.query(SEARCH_PATH, text, followsMissingSchema));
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
                String found = probe.getMetaData().getDatabaseProductName();
                if (!product.hasName(found)) {
                    throw unfit("leads to " + found + ", so the application has no " + product.displayName());
                }
                physical = (Connection) probe.unwrap(ClassUtils.resolveClassName(physicalType(probe), null));
            }
            if (!physical.isClosed()) {
                throw unfit("is a pool whose settings Inlay cannot read, a "
                        + DataSourceWrappers.innermost(bean).getClass().getName());
            }
            isKnownAsUnpooled = true;
        }
        return bean.getConnection();
    }

    private String physicalType(Connection connection) throws SQLException {
        if (product != SqlProduct.MYSQL) {
            return PHYSICAL_CONNECTION;
        }
        return connection.getMetaData().getDriverName().contains("MariaDB") ? MARIADB_CONNECTION : MYSQL_CONNECTION;
    }

    private InvalidComponentException unfit(String problem) {
        return new InvalidComponentException(
                "the DataSource '" + name + "' " + problem + " (cure: put @InlayDataSource on a DataSource bean for "
                        + product.displayName()
                        + " that has no pool, or that of HikariCP, Tomcat or DBCP; or set the metadata field 'connectionString')");
    }
}
