package dev.inlay.spring.outbox;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.spring.internal.workflow.ActivityTransactions;
import dev.inlay.time.BlockingCalls;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.internal.typed.ExactlyOnce;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/**
 * Puts a transaction around each activity with {@code @Transactional}, which the method joins, and in which its row of the {@link ActivityTable} is
 * written. So it needs one connection. Only for the thread that starts the application.
 */
final class TransactionalActivities implements ActivityTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionalActivities.class);

    /** For a pool that does not say its size. Hikari and R2DBC's pool have 10 by default. */
    private static final int USUAL_POOL_SIZE = 10;

    /** Where Hikari, R2DBC's pool, Tomcat's, DBCP and Oracle's say their size, also behind a proxy of Spring. */
    private static final List<String> POOL_SIZES = List.of(
            "maximumPoolSize",
            "metrics.maxAllocatedSize",
            "maxActive",
            "maxTotal",
            "maxPoolSize",
            "targetDataSource.maximumPoolSize");

    private static final int TIMEOUT_MARGIN_SECONDS = 2;

    /** The connections that are left to requests and the outbox. */
    private static final int SPARE_CONNECTIONS = 2;

    private final ConfigurableListableBeanFactory beans;
    private final Function<SqlDatabase, ActivityTable> newTable;

    /** By data source or connection factory. */
    private final Map<Object, Shared> databases = new HashMap<>();

    /** @param attempts more than the pool has would fail with its timeout, and starve the application */
    private record Shared(ActivityTable table, Limiter attempts) {}

    TransactionalActivities(ConfigurableListableBeanFactory beans, Function<SqlDatabase, ActivityTable> newTable) {
        this.beans = beans;
        this.newTable = newTable;
    }

    @Override
    public @Nullable ExactlyOnce of(Class<?> beanClass, Method method) {
        TransactionAttribute attribute = beans.getBeanProvider(TransactionAttributeSource.class).stream()
                .map(source -> source.getTransactionAttribute(method, beanClass))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (attribute == null || attribute.isReadOnly() || !joins(beanClass, method, attribute)) {
            return null;
        }
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(attribute);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        definition.setName(beanClass.getName() + "." + method.getName());
        TransactionManager manager = managerOf(beanClass, attribute);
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

    /** The one that Spring's interceptor chooses. With another, the method would commit by itself. */
    private TransactionManager managerOf(Class<?> beanClass, TransactionAttribute attribute) {
        String qualifier = attribute.getQualifier();
        if (qualifier != null && !qualifier.isEmpty()) {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        }
        String ofClass = BeanFactoryAnnotationUtils.getQualifierValue(beanClass);
        if (ofClass != null && !ofClass.isEmpty()) {
            try {
                return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, ofClass);
            } catch (NoSuchBeanDefinitionException ofSomethingElse) {
                return defaultManager();
            }
        }
        return defaultManager();
    }

    private TransactionManager defaultManager() {
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
        return configurer == null
                ? beans.getBean(TransactionManager.class)
                : configurer.annotationDrivenTransactionManager();
    }

    private @Nullable ExactlyOnce ofJdbc(PlatformTransactionManager manager, TransactionDefinition definition) {
        JdbcDatabases all = beans.getBeanProvider(JdbcDatabases.class).getIfAvailable();
        if (all == null) {
            return null;
        }
        // A manager of JTA has no resource of its own, and includes the primary database.
        boolean isGlobal = manager instanceof JtaTransactionManager;
        List<DataSource> own = JdbcDatabases.dataSource(manager).toList();
        return all.all().stream()
                .filter(database -> own.contains(database.dataSource()) || (isGlobal && database.isPrimary()))
                .findFirst()
                .map(database -> new Once(
                        shared(database.dataSource(), database),
                        true,
                        timeout -> blocking(new TransactionTemplate(manager, withTimeout(definition, timeout))),
                        blocking(new TransactionTemplate(manager))))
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
                shared(database.connections(), database),
                false,
                timeout -> TransactionalOperator.create(manager, definition)::transactional,
                TransactionalOperator.create(manager)::transactional);
    }

    private Shared shared(Object pool, SqlDatabase database) {
        return databases.computeIfAbsent(
                pool,
                absent -> new Shared(
                        newTable.apply(database),
                        new Limiter(
                                "the activities with a transaction",
                                Math.max(1, sizeOf(pool) - SPARE_CONNECTIONS),
                                QueueLimit.STANDARD)));
    }

    /** By the names of properties, because each pool is an optional library. */
    static int sizeOf(Object pool) {
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(pool);
        for (String name : POOL_SIZES) {
            if (properties.isReadableProperty(name)
                    && properties.getPropertyValue(name) instanceof Integer size
                    && size > 0) {
                return size;
            }
        }
        return USUAL_POOL_SIZE;
    }

    /**
     * @param ofMethod runs work in a transaction with the settings of the method and the timeout of an attempt
     * @param plain runs work in one with the defaults
     */
    private record Once(
            Shared database,
            boolean blocks,
            Function<@Nullable Duration, UnaryOperator<Mono<String>>> ofMethod,
            UnaryOperator<Mono<String>> plain)
            implements ExactlyOnce {

        @Override
        public <T> Mono<T> admit(Mono<T> attempt) {
            return database.attempts().run(0, attempt);
        }

        @Override
        public Mono<String> run(String key, int taskId, @Nullable Duration timeout, Mono<String> code) {
            return ofMethod.apply(timeout).apply(database.table().run(key, taskId, code));
        }

        @Override
        public Mono<String> abandon(String key, int taskId) {
            return plain.apply(database.table().abandon(key, taskId));
        }
    }
}
