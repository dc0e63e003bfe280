package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.spring.internal.call.DurableTransactions;
import dev.inlay.spring.internal.call.JobTransaction;
import dev.inlay.spring.internal.transaction.ConnectionPools;
import dev.inlay.spring.internal.transaction.DeclaredTransactions;
import dev.inlay.spring.internal.transaction.JdbcCaller;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Checks the declaration of each durable method, and the rights in its database when the cluster has started. */
public final class DurableTransactionCheck implements DurableTransactions, ApplicationListener<ContextRefreshedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(DurableTransactionCheck.class);

    private static final Set<Integer> WITHOUT_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
            TransactionDefinition.PROPAGATION_NEVER);

    private final ConfigurableListableBeanFactory beans;
    private final DeclaredTransactions declared;
    private final List<Supplier<TransactionManager>> unchecked = new ArrayList<>();

    public DurableTransactionCheck(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.declared = new DeclaredTransactions(beans);
    }

    @Override
    public void check(Class<?> beanClass, Method method, boolean runsHere) {
        TransactionAttribute attribute = declared.attributeOf(beanClass, method);
        if (attribute == null
                || attribute.isReadOnly()
                || WITHOUT_TRANSACTION.contains(attribute.getPropagationBehavior())) {
            return;
        }
        JobTransaction.checkResultType(beanClass, method);
        if (runsHere) {
            unchecked.add(() -> declared.managerOf(beanClass, attribute));
        }
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        Set<DataSource> checked = new HashSet<>();
        for (Supplier<TransactionManager> manager : unchecked) {
            try {
                if (ConnectionPools.dataSourceOf(manager.get()) instanceof DataSource source && checked.add(source)) {
                    JobChanges jobs = beans.getBean(InlayRuntime.class).client(JobChanges.class);
                    BlockingCalls.await(
                            jobs.checkRights(new JdbcCaller(new JdbcTemplate(source))), "a start", "another thread");
                }
            } catch (TaskTable.MissingRightsException e) {
                throw e;
            } catch (RuntimeException e) {
                // The database may be down, or depend on a tenant. Each commit makes the same check.
                LOG.debug("The rights on the table of jobs are not known", e);
            }
        }
        unchecked.clear();
    }
}
