package dev.inlay.spring.internal.datasource;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ConnectionSource.Login;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads from a data source how it opens physical connections. Each pool is an optional library, which only its own class names. */
final class LoginReader {

    static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";
    static final String TOMCAT = "org.apache.tomcat.jdbc.pool.DataSourceProxy";
    static final String DBCP = "org.apache.commons.dbcp2.BasicDataSource";

    private LoginReader() {}

    /** Null if its class is not known. */
    static @Nullable Login of(DataSource source) {
        if (DataSourceWrappers.isA(source, HIKARI)) {
            return HikariLogin.of(source);
        }
        if (DataSourceWrappers.isA(source, TOMCAT)) {
            return TomcatLogin.of(source);
        }
        if (DataSourceWrappers.isA(source, DBCP)) {
            return DbcpLogin.of(source);
        }
        if (DruidLogin.isPool(source)) {
            return DruidLogin.of(source);
        }
        return DataSourceWrappers.HAS_SPRING_JDBC ? SpringDataSources.login(source) : null;
    }

    /** A copy with the credentials. */
    static Properties properties(@Nullable Properties others, @Nullable String user, @Nullable String password) {
        Properties all = new Properties();
        if (others != null) {
            // PostgreSQL's driver ignores values that are no strings.
            others.forEach((name, value) ->
                    all.put(name, value instanceof Number || value instanceof Boolean ? value.toString() : value));
        }
        if (user != null) {
            all.setProperty("user", user);
        }
        if (password != null) {
            all.setProperty("password", password);
        }
        return all;
    }

    /** @param driver the name of its class; null for the registered one that accepts the URL */
    static Login ofDriver(@Nullable String driver, String url, Properties properties) {
        return new Login(
                url,
                properties,
                (actual, all) ->
                        connect(driver == null ? DriverManager.getDriver(actual) : driver(driver), actual, all),
                List.of());
    }

    static Login ofDriver(Driver driver, String url, Properties properties) {
        return new Login(url, properties, (actual, all) -> connect(driver, actual, all), List.of());
    }

    /** The registered instance comes first, because the application may have configured it. */
    private static Driver driver(String name) {
        return DriverManager.drivers()
                .filter(each -> each.getClass().getName().equals(name))
                .findFirst()
                .orElseGet(() -> BeanUtils.instantiateClass(ClassUtils.resolveClassName(name, null), Driver.class));
    }

    private static Connection connect(Driver driver, String url, Properties properties) throws SQLException {
        // The driver's own error would quote the URL with its password. Wrapping drivers change the properties.
        Connection connection = driver.acceptsURL(url) ? driver.connect(url, (Properties) properties.clone()) : null;
        if (connection == null) {
            throw new InvalidComponentException("the driver "
                    + driver.getClass().getName() + " does not accept the URL of the application's DataSource");
        }
        return connection;
    }

    /** For a data source without a pool. */
    static Login ofUnpooled(DataSource source, @Nullable String user, @Nullable String password) {
        return new Login(
                urlOf(source),
                properties(null, user, null),
                (url, unused) -> user == null ? source.getConnection() : source.getConnection(user, password),
                List.of());
    }

    /** Empty if it has no property for that. */
    static String urlOf(DataSource source) {
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(source);
        return Stream.of("jdbcUrl", "url", "URL")
                .filter(bean::isReadableProperty)
                .map(name -> Objects.toString(bean.getPropertyValue(name), ""))
                .findFirst()
                .orElse("");
    }

    /** Calls a method that is protected, or that only some versions have; null if there is none. */
    static @Nullable Object call(Object owner, String name) {
        Method method = ReflectionUtils.findMethod(owner.getClass(), name);
        if (method == null) {
            return null;
        }
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, owner);
    }
}
