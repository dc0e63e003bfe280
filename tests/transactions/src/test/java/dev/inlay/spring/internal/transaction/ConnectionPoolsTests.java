package dev.inlay.spring.internal.transaction;

import static com.example.runs.Instance.LIMIT;
import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.alibaba.druid.pool.DruidDataSource;
import com.example.runs.Instance;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.internal.call.PoolLoad;
import dev.inlay.testkit.internal.Proxies;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.ConnectionFactories;
import java.net.URL;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.r2dbc.connection.TransactionAwareConnectionFactoryProxy;

class ConnectionPoolsTests {
    private static final String URL = "jdbc:h2:mem:pools";

    enum Library {
        HIKARI,
        TOMCAT,
        DBCP,
        DRUID
    }

    private record Pool(DataSource source, Runnable closer) implements AutoCloseable {
        @Override
        public void close() {
            closer.run();
        }
    }

    private static Pool pool(Library library, int size) {
        return switch (library) {
            case HIKARI -> {
                HikariDataSource pool = Instance.pool(URL, size);
                yield new Pool(pool, pool::close);
            }
            case TOMCAT -> {
                var pool = new org.apache.tomcat.jdbc.pool.DataSource();
                pool.setDriverClassName("org.h2.Driver");
                pool.setUrl(URL);
                pool.setMaxActive(size);
                yield new Pool(pool, pool::close);
            }
            case DBCP -> {
                BasicDataSource pool = new BasicDataSource();
                pool.setUrl(URL);
                pool.setMaxTotal(size);
                yield new Pool(
                        pool, () -> assertThat(catchThrowable(pool::close)).isNull());
            }
            case DRUID -> {
                DruidDataSource pool = new DruidDataSource();
                pool.setUrl(URL);
                pool.setMaxActive(size);
                yield new Pool(pool, pool::close);
            }
        };
    }

    /** A wrapper of another library, which reveals its target only through {@code unwrap}, or not at all. */
    private static DataSource wrapped(DataSource target, boolean unwraps) {
        return Proxies.proxy(DataSource.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "isWrapperFor" -> unwraps && ((Class<?>) arguments[0]).isInstance(target);
            case "unwrap" -> unwraps ? target : null;
            default -> method.invoke(target, arguments);
        });
    }

    private static DataSource router(DataSource standard, DataSource other) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "other";
            }
        };
        router.setDefaultTargetDataSource(standard);
        router.setTargetDataSources(Map.of("standard", standard, "other", other));
        router.afterPropertiesSet();
        return router;
    }

    @ParameterizedTest
    @EnumSource
    void theSizeIsThatOfTheLargestPoolBehindWrappersAndRouters(Library library) {
        try (Pool pool = pool(library, 3);
                Pool other = pool(library, 2)) {
            DataSource router = router(other.source, wrapped(pool.source, true));

            assertThat(List.of(
                            pool.source,
                            wrapped(pool.source, true),
                            router,
                            wrapped(router, true),
                            new LazyConnectionDataSourceProxy(router)))
                    .map(ConnectionPools::sizeOf)
                    .containsOnly(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aThreadThatWaitsIsCountedOnceBehindWrappersAndRouters(Library library) throws SQLException {
        try (Pool pool = pool(library, 1);
                Pool idle = pool(library, 1)) {
            List<DataSource> views = List.of(
                    pool.source,
                    wrapped(pool.source, true),
                    router(pool.source, idle.source),
                    router(idle.source, pool.source));
            assertThat(views).map(ConnectionPools::loadOf).containsOnly(PoolLoad.UNKNOWN);
            CompletableFuture<Void> waiter;
            try (Connection only = pool.source.getConnection()) {
                assertThat(only.isClosed()).isFalse();
                waiter = CompletableFuture.runAsync(() -> new JdbcTemplate(pool.source).execute("SELECT 1"));
                eventually(() -> assertThat(views).map(ConnectionPools::loadOf).containsOnly(new PoolLoad(1, 1, 1)));
            }
            assertThat(waiter).succeedsWithin(LIMIT);
            assertThat(views).map(ConnectionPools::loadOf).containsOnly(PoolLoad.UNKNOWN);
        }
    }

    @Test
    void theSizeOfAReactivePoolIsFoundBehindAWrapper() {
        ConnectionPool pool = new ConnectionPool(
                ConnectionPoolConfiguration.builder(ConnectionFactories.get("r2dbc:h2:mem:///reactive-pool"))
                        .initialSize(0)
                        .maxSize(3)
                        .build());

        assertThat(List.of(pool, new TransactionAwareConnectionFactoryProxy(pool)))
                .map(ConnectionPools::sizeOf)
                .containsOnly(3);
        pool.dispose();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anUnknownSizeCausesAWarningUnlessALimitIsSet(CapturedOutput log) {
        try (Pool pool = pool(Library.HIKARI, 3)) {
            assertThat(admission(wrapped(pool.source, true), null)).isNotNull();
            assertThat(admission(wrapped(pool.source, false), 2)).isNotNull();
            assertThat(log).doesNotContain("cannot be read");

            assertThat(admission(wrapped(pool.source, false), null)).isNotNull();
            assertThat(log).containsPattern("WARN.*cannot be read, so background work assumes 10 connections");
        }
    }

    private static TransactionAdmission admission(DataSource source, Integer limit) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("transactionManager", new DataSourceTransactionManager(source));
        return new TransactionAdmission(beans, limit);
    }
}
