package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.call.RunStop;
import dev.inlay.internal.call.RunTransactions;
import dev.inlay.internal.call.StopCause;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.job.run.ActiveRun;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.support.BlockingCalls;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/** Shows a {@link SupervisedRun} the transactions that begin anywhere below its method, and asks it before each commit. */
public record RunTransactionListener(@Nullable JdbcRunTransactions jdbc, RouteTransactions routes)
        implements TransactionExecutionListener {

    /** Adds a listener to each transaction manager, also to a lazy one, and {@link AttemptRollback} to each transaction advice. */
    public static final class Installer implements BeanPostProcessor, PriorityOrdered {

        private static final boolean HAS_HIKARI =
                ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", Installer.class.getClassLoader());

        private final RouteTransactions routes = new RouteTransactions();

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof AbstractPlatformTransactionManager manager) {
                TransactionListeners.add(
                        manager,
                        new RunTransactionListener(
                                ConnectionPools.dataSourceOf(manager) instanceof DataSource source
                                        ? new JdbcRunTransactions(
                                                source, ConnectionPools.property(manager, "entityManagerFactory"))
                                        : null,
                                routes));
            } else if (bean instanceof TransactionAspectSupport advice) {
                AttemptRollback.addTo(advice);
            } else if (bean instanceof DataSource && HAS_HIKARI) {
                DeadlockWatch.addTo(bean);
            } else {
                routes.addRoutesOf(bean);
            }
            return bean;
        }

        /** Before a proxy hides the manager. */
        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        SupervisedRun run = SupervisedRun.current();
        // A savepoint commits nothing.
        if (run != null && !transaction.isNested()) {
            run.transactions().beforeBegin(transaction, Objects.toString(transaction.getTransactionName(), ""));
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        RunTransactions.Open open = find(transaction);
        if (failure != null) {
            ended(transaction, false);
        } else if (open != null && jdbc != null) {
            open.setCancellation(jdbc.cancellation());
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        RunTransactions.Open open = find(transaction);
        if (open == null) {
            if (jdbc != null && routes.has(transaction)) {
                jdbc.checkNotAborted(transaction.getTransactionName());
            }
            return;
        }
        SupervisedRun run = Objects.requireNonNull(SupervisedRun.current());
        run.transactions().checkCommit(open);
        if (!transaction.isReadOnly()) {
            open.markWritable();
            if (open.isOwn() && jdbc != null) {
                jdbc.checkNotAborted(run.name());
            }
            try {
                useClaim(ActiveRun.currentClaim(), open, transaction);
            } catch (RunAbortedException lost) {
                run.stop(new RunStop(StopCause.LOST_CLAIM, lost));
                // The interrupt must not break the rollback.
                Thread.interrupted();
                throw lost;
            }
        }
    }

    private void useClaim(TriggerClaim claim, RunTransactions.Open open, TransactionExecution transaction) {
        Runnable completion = open.hasAllWork() && jdbc != null ? jdbc.complete(claim, transaction) : null;
        if (completion != null) {
            open.afterCommit(completion);
        } else if (claim.isInDoubt()) {
            BlockingCalls.await(claim.check(), "a commit", "R2DBC");
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction, failure == null);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        RunTransactions.Open open = find(transaction);
        if (open != null) {
            open.setCancellation(null);
            if (!transaction.isReadOnly()) {
                Objects.requireNonNull(SupervisedRun.current()).transactions().beforeRollback(open);
            }
        }
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction, false);
        if (failure == null) {
            routes.afterRollback(transaction);
        }
    }

    private static RunTransactions.@Nullable Open find(TransactionExecution transaction) {
        SupervisedRun run = SupervisedRun.current();
        return run == null ? null : run.transactions().find(transaction);
    }

    private static void ended(TransactionExecution transaction, boolean isCommitted) {
        SupervisedRun run = SupervisedRun.current();
        if (run != null) {
            run.transactions().ended(transaction, isCommitted);
        }
    }
}
