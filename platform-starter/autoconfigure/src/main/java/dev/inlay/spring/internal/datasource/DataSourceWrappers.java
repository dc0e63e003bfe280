package dev.inlay.spring.internal.datasource;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.util.ClassUtils;

/** Looks through the proxies and decorators of a data source. */
public final class DataSourceWrappers {

    static final String ROUTER = "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

    private static final Map<String, Class<?>> KNOWN =
            present(ROUTER, LoginReader.HIKARI, LoginReader.TOMCAT, LoginReader.DBCP);

    /** Also the pools that are read only by the names of their properties. */
    private static final List<Class<?>> UNWRAPPED = Stream.concat(
                    KNOWN.values().stream(),
                    present("com.alibaba.druid.pool.DruidDataSource", "oracle.ucp.jdbc.PoolDataSource")
                            .values()
                            .stream())
            .toList();

    static final boolean HAS_SPRING_JDBC = KNOWN.containsKey(ROUTER);

    private DataSourceWrappers() {}

    private static Map<String, Class<?>> present(String... names) {
        Map<String, Class<?>> types = new LinkedHashMap<>();
        ClassLoader loader = DataSourceWrappers.class.getClassLoader();
        for (String name : names) {
            if (ClassUtils.isPresent(name, loader)) {
                types.put(name, ClassUtils.resolveClassName(name, loader));
            }
        }
        return types;
    }

    static boolean isA(DataSource source, String knownType) {
        Class<?> type = KNOWN.get(knownType);
        return type != null && type.isInstance(source);
    }

    /** A pool, a router, or a data source that reveals no other. */
    static DataSource innermost(DataSource source) {
        return layers(source).reduce(source, (outer, inner) -> inner);
    }

    /** What is {@linkplain #innermost innermost} behind all routers, the default target first. Never empty. */
    public static List<DataSource> pools(DataSource source) {
        DataSource inner = Objects.requireNonNullElse(ifAvailable(() -> innermost(source)), source);
        List<DataSource> targets = !isA(inner, ROUTER)
                ? List.of()
                : SpringDataSources.targets(inner).stream()
                        .flatMap(target -> Stream.ofNullable(ifAvailable(target)))
                        .flatMap(target -> pools(target).stream())
                        .distinct()
                        .toList();
        return targets.isEmpty() ? List.of(inner) : targets;
    }

    /** A scoped proxy or a router may have a target only during a request. */
    private static @Nullable DataSource ifAvailable(Supplier<@Nullable DataSource> target) {
        try {
            return target.get();
        } catch (RuntimeException outsideOfItsScope) {
            return null;
        }
    }

    /** Whether the application or another library can change each connection on its way out of the pool. */
    static boolean isDecorated(DataSource source) {
        return layers(source)
                .anyMatch(layer -> layer instanceof Advised
                        || !layer.getClass()
                                .getName()
                                .matches("(org\\.springframework|com\\.zaxxer|org\\.apache)\\..*"));
    }

    private static Stream<DataSource> layers(DataSource source) {
        List<DataSource> layers = new ArrayList<>();
        Set<DataSource> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (DataSource layer = source; seen.add(layer); layer = inner(layer)) {
            layers.add(layer);
        }

        return layers.stream();
    }

    /** The same one if there is none. */
    private static DataSource inner(DataSource source) {
        if (source instanceof Advised proxy) {
            return targetOf(proxy) instanceof DataSource target ? target : source;
        }
        if (KNOWN.values().stream().anyMatch(type -> type.isInstance(source))) {
            return source;
        }
        DataSource target = HAS_SPRING_JDBC ? SpringDataSources.target(source) : null;
        return target == null ? unwrap(source) : target;
    }

    /** With Spring Cloud's refresh scope, this is the pool of the moment. */
    private static @Nullable Object targetOf(Advised proxy) {
        try {
            return proxy.getTargetSource().getTarget();
        } catch (Exception e) {
            throw new IllegalStateException("the proxy of the DataSource has no target", e);
        }
    }

    private static DataSource unwrap(DataSource source) {
        for (Class<?> type : UNWRAPPED) {
            try {
                if (source.isWrapperFor(type) && source.unwrap(type) instanceof DataSource inner) {
                    return inner;
                }
            } catch (SQLException | RuntimeException ignored) {
                // Many wrappers do not implement these methods.
            }
        }
        return source;
    }
}
