package dev.inlay.spring.internal.transaction;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;

/** The databases with a {@link DataSource} that the application has transactions in. */
public record JdbcDatabases(List<JdbcDatabase> all) implements AutoCloseable {

    public JdbcDatabases {
        all = List.copyOf(all);
    }

    /**
     * @param primary the only or the primary one; null if there are several and none is primary
     * @param isGlobal whether every transaction includes the primary one, as with JTA
     * @param managers the others are those of transaction managers. A read replica or a tenant's database has none
     */
    public static JdbcDatabases of(
            @Nullable DataSource primary, boolean isGlobal, Collection<PlatformTransactionManager> managers) {
        Set<DataSource> others = new LinkedHashSet<>();
        managers.stream()
                .map(ConnectionPools::dataSourceOf)
                .filter(Objects::nonNull)
                .forEach(others::add);
        // A transaction manager works on the target of this proxy.
        DataSource main =
                primary instanceof TransactionAwareDataSourceProxy proxy ? proxy.getTargetDataSource() : primary;
        if (main != null) {
            others.remove(main);
        }
        return new JdbcDatabases(Stream.concat(
                        Stream.ofNullable(main)
                                .map(dataSource ->
                                        new JdbcDatabase(dataSource, isGlobal, true, managers, SqlDatabase.TIMEOUT)),
                        others.stream()
                                .map(dataSource ->
                                        new JdbcDatabase(dataSource, false, false, managers, SqlDatabase.TIMEOUT)))
                .toList());
    }

    /** Ends the threads. */
    @Override
    public void close() {
        all.forEach(JdbcDatabase::close);
    }
}
