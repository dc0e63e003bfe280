package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import dev.inlay.spring.internal.transaction.ConnectionPools;
import dev.inlay.spring.internal.transaction.DeclaredTransactions;
import dev.inlay.spring.internal.transaction.JdbcDatabases;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.workflow.InvalidWorkflowException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/**
 * Gives each activity with {@code @Transactional} a transaction, which the method joins, and in which its row of the {@link ActivityTable} is
 * written. So it needs one connection. Only for the thread that starts the application.
 */
final class TransactionalActivities implements ActivityTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionalActivities.class);

    private static final int TIMEOUT_MARGIN_SECONDS = 2;

    private final ConfigurableListableBeanFactory beans;
    private final DeclaredTransactions declared;
    private final Function<SqlDatabase, ActivityTable> newTable;

    /** By data source or connection factory. */
    private final Map<Object, ActivityTable> tables = new HashMap<>();

    TransactionalActivities(ConfigurableListableBeanFactory beans, Function<SqlDatabase, ActivityTable> newTable) {
        this.beans = beans;
        this.declared = new DeclaredTransactions(beans);
        this.newTable = newTable;
    }

    @Override
    public @Nullable ExactlyOnce of(Class<?> beanClass, Method method) {
        TransactionAttribute attribute = declared.attributeOf(beanClass, method);
        if (attribute == null || attribute.isReadOnly() || !joins(beanClass, method, attribute)) {
            return null;
        }
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(attribute);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        definition.setName(beanClass.getName() + "." + method.getName());
        TransactionManager manager = declared.managerOf(beanClass, attribute);
        ExactlyOnce once = manager instanceof PlatformTransactionManager blocking
                ? ofJdbc(blocking, definition)
                : ofR2dbc((ReactiveTransactionManager) manager, definition);
        if (once == null) {
            LOG.warn(
                    "The activity {} can commit twice, because its transaction is not one of JDBC, JPA or R2DBC (cure: make it idempotent)",
                    definition.getName());
        }
        return once;
    }

    private static boolean joins(Class<?> beanClass, Method method, TransactionAttribute attribute) {
        return switch (attribute.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_REQUIRES_NEW ->
                throw new InvalidWorkflowException(
                        beanClass,
                        "its method " + method.getName()
                                + " has the propagation REQUIRES_NEW, and so could commit twice (expected: REQUIRED; an activity always begins a transaction)");
            case TransactionDefinition.PROPAGATION_REQUIRED,
                    TransactionDefinition.PROPAGATION_MANDATORY,
                    TransactionDefinition.PROPAGATION_NESTED -> true;
            default -> false;
        };
    }

    /**
     * An interrupt does not end a JDBC statement that waits for a lock, and the attempt has no outcome until that ends. The activity's own
     * timeout comes first, although Hibernate rounds down.
     */
    private static TransactionDefinition withTimeout(TransactionDefinition ofMethod, @Nullable Duration timeout) {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(ofMethod);
        if (timeout != null && definition.getTimeout() == TransactionDefinition.TIMEOUT_DEFAULT) {
            long seconds = timeout.toSeconds() + TIMEOUT_MARGIN_SECONDS;
            // Drivers convert it to milliseconds in an int.
            if (seconds < Integer.MAX_VALUE / 1000) {
                definition.setTimeout((int) seconds);
            }
        }
        return definition;
    }

    private @Nullable ExactlyOnce ofJdbc(PlatformTransactionManager manager, TransactionDefinition definition) {
        JdbcDatabases all = beans.getBeanProvider(JdbcDatabases.class).getIfAvailable();
        if (all == null) {
            return null;
        }
        // A manager of JTA has no resource of its own, and includes the primary database.
        boolean isGlobal = manager instanceof JtaTransactionManager;
        DataSource own = ConnectionPools.dataSourceOf(manager);
        return all.all().stream()
                .filter(database -> database.dataSource().equals(own) || (isGlobal && database.isPrimary()))
                .findFirst()
                .<ExactlyOnce>map(database -> {
                    ActivityTable table = table(database.dataSource(), database);
                    Function<@Nullable Duration, UnaryOperator<Mono<String>>> ofMethod =
                            timeout -> blocking(new TransactionTemplate(manager, withTimeout(definition, timeout)));
                    UnaryOperator<Mono<String>> plain = blocking(new TransactionTemplate(manager));
                    return !isGlobal && ConnectionPools.mayRoute(manager, database.dataSource())
                            ? new RoutedActivity(
                                    String.valueOf(definition.getName()), database.dataSource(), table, ofMethod, plain)
                            : new Once(table, true, ofMethod, plain);
                })
                .orElse(null);
    }

    private static UnaryOperator<Mono<String>> blocking(TransactionTemplate transactions) {
        return work -> Mono.fromCallable(() -> transactions.execute(
                status -> BlockingCalls.await(work, "an activity in a JDBC transaction", "R2DBC")));
    }

    private @Nullable ExactlyOnce ofR2dbc(ReactiveTransactionManager manager, TransactionDefinition definition) {
        R2dbcDatabase primary = beans.getBeanProvider(R2dbcDatabase.class).getIfAvailable();
        if (primary == null || !(manager instanceof R2dbcTransactionManager)) {
            return null;
        }
        R2dbcDatabase database = primary.withOthers(Stream.of(manager))
                .reduce((earlier, own) -> own)
                .orElseThrow();
        return new Once(
                table(database.connections(), database),
                false,
                timeout -> TransactionalOperator.create(manager, definition)::transactional,
                TransactionalOperator.create(manager)::transactional);
    }

    private ActivityTable table(Object pool, SqlDatabase database) {
        return tables.computeIfAbsent(pool, absent -> newTable.apply(database));
    }

    /**
     * @param ofMethod runs work in a transaction with the settings of the method and the timeout of an attempt
     * @param plain runs work in one with the defaults
     */
    private record Once(
            ActivityTable table,
            boolean blocks,
            Function<@Nullable Duration, UnaryOperator<Mono<String>>> ofMethod,
            UnaryOperator<Mono<String>> plain)
            implements ExactlyOnce {

        @Override
        public Mono<String> run(String key, int taskId, @Nullable Duration timeout, Mono<String> code) {
            return ofMethod.apply(timeout).apply(table.run(key, taskId, code));
        }

        @Override
        public Mono<String> abandon(String key, int taskId) {
            return plain.apply(table.abandon(key, taskId));
        }
    }
}
