package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.ConnectionShare;
import dev.inlay.internal.call.PoolLoad;
import dev.inlay.internal.call.WorkAdmission;
import dev.inlay.spring.internal.call.ConnectionShares;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.jta.JtaTransactionManager;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Lets the transactions of background work wait for their share of a pool. Only for the thread that starts the application. */
public final class TransactionAdmission implements ConnectionShares {

    private static final Set<Integer> WITHOUT_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
            TransactionDefinition.PROPAGATION_NEVER);

    private final ConfigurableListableBeanFactory beans;
    private final @Nullable Integer limit;

    /** By the pools behind a data source or connection factory, because several wrappers may lead to the same one. */
    private final Map<Object, ConnectionShare> shares = new HashMap<>();

    private final List<Object> sources = new CopyOnWriteArrayList<>();
    private int largestShare;

    /** @param limit the value of {@code inlay.background.connections} */
    public TransactionAdmission(ConfigurableListableBeanFactory beans, @Nullable Integer limit) {
        this.beans = beans;
        this.limit = limit;
        beans.getBeansOfType(PlatformTransactionManager.class, false, false)
                .values()
                .forEach(this::listenTo);
    }

    private void listenTo(PlatformTransactionManager bean) {
        ConnectionShare share = shareOf(bean);
        if (share != null && unwrap(bean) instanceof ConfigurableTransactionManager manager) {
            TransactionListeners.add(manager, new Listener(share));
        }
    }

    private static Object unwrap(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : unwrap(target);
    }

    @Override
    public @Nullable ConnectionShare of(Class<?> beanClass, Method method) {
        DeclaredTransactions declared = new DeclaredTransactions(beans);
        TransactionAttribute attribute = declared.attributeOf(beanClass, method);
        try {
            return attribute == null || WITHOUT_TRANSACTION.contains(attribute.getPropagationBehavior())
                    ? null
                    : shareOf(declared.managerOf(beanClass, attribute));
        } catch (NoSuchBeanDefinitionException reportedByEachCall) {
            return null;
        }
    }

    private @Nullable ConnectionShare shareOf(TransactionManager manager) {
        Object pool = manager instanceof JtaTransactionManager
                ? beans.getBeanProvider(DataSource.class).getIfUnique()
                : ConnectionPools.property(
                        unwrap(manager),
                        manager instanceof ReactiveTransactionManager ? "connectionFactory" : "dataSource");
        return pool == null || (limit != null && limit == 0)
                ? null
                : shares.computeIfAbsent(ConnectionPools.behind(pool), absent -> newShare(pool));
    }

    private ConnectionShare newShare(Object pool) {
        int size = ConnectionPools.sizeOf(pool);
        int allButOne = Math.max(1, (size == 0 ? ConnectionPools.USUAL_SIZE : size) - 1);
        if (size == 0 && limit == null) {
            Class<?> type = ConnectionPools.behind(pool).get(0).getClass();
            // Spring's own data sources, such as an embedded database, have no pool that could run out.
            LoggerFactory.getLogger(TransactionAdmission.class)
                    .atLevel(type.getName().startsWith("org.springframework.jdbc.") ? Level.INFO : Level.WARN)
                    .log(
                            "The size of the connection pool of {} cannot be read, so background work assumes {} connections (cure: set inlay.background.connections to less than its size)",
                            type.getName(),
                            ConnectionPools.USUAL_SIZE);
        }
        if (pool instanceof DataSource) {
            sources.add(pool);
            largestShare = Math.max(largestShare, limit == null ? allButOne : limit);
        }
        return new ConnectionShare(limit == null ? allButOne : limit);
    }

    @Override
    public void reportLoadTo(WorkAdmission admission) {
        if (!sources.isEmpty()) {
            // A scoped proxy may create its pool for this call.
            admission.followPools(
                    largestShare,
                    Mono.fromCallable(() -> sources.stream()
                                    .map(ConnectionPools::loadOf)
                                    .reduce(PoolLoad.UNKNOWN, PoolLoad::busier))
                            .subscribeOn(Schedulers.boundedElastic()));
        }
    }

    /** Sees the transactions that begin anywhere below a method. */
    private record Listener(ConnectionShare share) implements TransactionExecutionListener {

        @Override
        public void beforeBegin(TransactionExecution transaction) {
            AdmittedCall admittedCall = AdmittedCall.current();
            if (admittedCall != null && !transaction.isNested()) {
                admittedCall.beforeTransaction(share, transaction);
            }
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure != null) {
                ended(transaction);
            }
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            ended(transaction);
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            ended(transaction);
        }

        private static void ended(TransactionExecution transaction) {
            AdmittedCall admittedCall = AdmittedCall.current();
            if (admittedCall != null) {
                admittedCall.afterTransaction(transaction);
            }
        }
    }
}
