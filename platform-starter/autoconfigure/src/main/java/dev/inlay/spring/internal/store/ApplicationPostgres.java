package dev.inlay.spring.internal.store;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.PostgresUrl;
import dev.inlay.internal.sql.ApplicationDatabase;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.spring.internal.datasource.DataSourceBeans;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the application's PostgreSQL: that of the qualified {@code DataSource}; or else the one that the connection details or properties
 * of JDBC or R2DBC name; or else that of a hand-made {@code DataSource}. Spring Boot's types for connection details have another name in
 * each generation, and may be absent.
 */
public final class ApplicationPostgres implements ApplicationDatabase {

    private final Binder binder;
    private final @Nullable Object jdbc;
    private final @Nullable Object r2dbc;
    private @Nullable ConnectionSource source;
    private @Nullable RuntimeException problem;

    /** Gets the beans at once: components are created on threads that must not wait for the application context. */
    ApplicationPostgres(ApplicationContext context) {
        binder = Binder.get(context.getEnvironment());
        jdbc = details(context, "jdbc", "JdbcConnectionDetails");
        r2dbc = details(context, "r2dbc", "R2dbcConnectionDetails");
        try {
            source = choose(new DataSourceBeans(context, SqlProduct.POSTGRESQL));
        } catch (InvalidComponentException | BeansException e) {
            // Only a component that names no server fails for it.
            problem = e;
        }
    }

    /** From properties only, before there are beans. */
    public ApplicationPostgres(Environment environment) {
        binder = Binder.get(environment);
        jdbc = null;
        r2dbc = null;
    }

    private static @Nullable Object details(ApplicationContext context, String technology, String name) {
        List<?> beans = Stream.of("autoconfigure." + technology, technology + ".autoconfigure")
                .flatMap(part -> beansOfType(context, "org.springframework.boot." + part + "." + name).stream())
                // These repeat the properties, and fail if there are none.
                .filter(bean -> !bean.getClass().getSimpleName().startsWith("Properties"))
                .toList();
        return beans.size() == 1 ? beans.get(0) : null;
    }

    /** Creates them if necessary. Empty if the type is absent. */
    static List<?> beansOfType(ApplicationContext context, String type) {
        ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(type, loader)
                ? List.copyOf(context.getBeansOfType(ClassUtils.resolveClassName(type, loader), false, false)
                        .values())
                : List.of();
    }

    @Override
    public @Nullable ConnectionSource source() {
        if (problem != null) {
            throw new InvalidComponentException(ErrorMessages.of(problem), problem);
        }
        return source;
    }

    private @Nullable ConnectionSource choose(DataSourceBeans beans) {
        ConnectionSource qualified = beans.qualified();
        if (qualified != null) {
            return qualified;
        }
        String url = jdbcUrl();
        if (url != null) {
            return beans.sameAs(url, jdbcProperties());
        }
        return hasConnectionString() ? null : beans.primaryOrOnly();
    }

    @Override
    public boolean hasConnectionString() {
        try {
            return connectionString() != null;
        } catch (InvalidComponentException onlyForTheDriver) {
            return false;
        }
    }

    /** The beginning of a JDBC URL of another kind, as {@code jdbc:mysql:}; null if there is none. The rest may contain a password. */
    public @Nullable String otherDatabase() {
        Matcher scheme = Pattern.compile("jdbc:\\w+:")
                .matcher(Objects.requireNonNullElse(ofJdbc("getJdbcUrl", "jdbc-url", "url"), ""));
        return scheme.lookingAt() ? scheme.group() : null;
    }

    /** @throws InvalidComponentException for a setting that the components cannot honour */
    @Override
    public @Nullable String connectionString() {
        String url = jdbcUrl();
        return url == null ? ofR2dbc() : PostgresUrl.ofJdbc(url, jdbcProperties());
    }

    @Override
    public String origin() {
        if (jdbcUrl() == null) {
            return r2dbc == null ? "spring.r2dbc.url" : "the application's R2dbcConnectionDetails";
        }
        return jdbc == null ? "spring.datasource.url" : "the application's JdbcConnectionDetails";
    }

    /** Null unless it is the one to use. That of a wrapper comes after R2DBC. */
    private @Nullable String jdbcUrl() {
        String url = ofJdbc("getJdbcUrl", "jdbc-url", "url");
        return url != null && (url.startsWith(PostgresUrl.JDBC) || (PostgresUrl.isOfWrapper(url) && ofR2dbc() == null))
                ? url
                : null;
    }

    private @Nullable String ofR2dbc() {
        if (r2dbc != null) {
            return R2dbcUrl.ofOptions(call(r2dbc, "getConnectionFactoryOptions"));
        }
        String url = property("spring.r2dbc.url");
        // Without R2DBC, Spring Boot ignores the property, too.
        if (url == null
                || !ClassUtils.isPresent(
                        "io.r2dbc.spi.ConnectionFactory", getClass().getClassLoader())) {
            return null;
        }
        Map<String, String> defaults = new LinkedHashMap<>();
        PostgresUrl.put(defaults, "user", property("spring.r2dbc.username"));
        PostgresUrl.put(defaults, "password", property("spring.r2dbc.password"));
        PostgresUrl.put(defaults, "database", property("spring.r2dbc.name"));
        return R2dbcUrl.ofProperties(url, defaults, map("spring.r2dbc.properties"));
    }

    private Map<String, String> jdbcProperties() {
        Map<String, String> settings = new LinkedHashMap<>(map("spring.datasource.hikari.data-source-properties"));
        PostgresUrl.put(settings, "user", ofJdbc("getUsername", "username", "username"));
        PostgresUrl.put(settings, "password", ofJdbc("getPassword", "password", "password"));
        PostgresUrl.put(settings, "currentSchema", property("spring.datasource.hikari.schema"));
        return settings;
    }

    private @Nullable String ofJdbc(String getter, String ofHikari, String name) {
        if (jdbc != null) {
            return (String) call(jdbc, getter);
        }
        String value = property("spring.datasource.hikari." + ofHikari);
        return value == null ? property("spring.datasource." + name) : value;
    }

    private @Nullable String property(String name) {
        return binder.bind(name, String.class).orElse(null);
    }

    private Map<String, String> map(String name) {
        return binder.bind(name, Bindable.mapOf(String.class, String.class)).orElseGet(Map::of);
    }

    private static @Nullable Object call(Object details, String getter) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(details.getClass(), getter));
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, details);
    }
}
