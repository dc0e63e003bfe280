package com.example.post;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Synchronization;
import java.util.Objects;
import org.hibernate.Session;
import org.springframework.context.ApplicationContext;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** When a call is made, in relation to a transaction. */
enum Phase {
    NO_TRANSACTION(false, true),
    BODY(true, true),
    BODY_OF_ROLLBACK(true, false),
    BEFORE_COMMIT_LISTENER(true, true),
    BEFORE_COMPLETION(true, true),
    BEFORE_COMPLETION_OF_ROLLBACK(true, false),
    AFTER_COMMIT(false, true),
    AFTER_COMMIT_LISTENER(false, true),
    AFTER_ROLLBACK_LISTENER(false, false),
    AFTER_COMPLETION_LISTENER(false, true),
    AFTER_COMPLETION_IN_HIBERNATE(false, true);

    final boolean isOpen;
    final boolean commits;

    Phase(boolean isOpen, boolean commits) {
        this.isOpen = isOpen;
        this.commits = commits;
    }

    void run(ApplicationContext context, PlatformTransactionManager manager, Runnable work) {
        if (this == NO_TRANSACTION) {
            work.run();
            return;
        }
        new TransactionTemplate(manager).executeWithoutResult(status -> {
            arrange(context, work);
            if (!commits) {
                status.setRollbackOnly();
            }
        });
    }

    private void arrange(ApplicationContext context, Runnable work) {
        switch (this) {
            case NO_TRANSACTION, BODY, BODY_OF_ROLLBACK -> work.run();
            case BEFORE_COMPLETION, BEFORE_COMPLETION_OF_ROLLBACK ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        work.run();
                    }
                });
            case AFTER_COMMIT ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        work.run();
                    }
                });
            case AFTER_COMPLETION_IN_HIBERNATE -> afterCompletionInHibernate(context, work);
            case BEFORE_COMMIT_LISTENER, AFTER_COMMIT_LISTENER, AFTER_ROLLBACK_LISTENER, AFTER_COMPLETION_LISTENER ->
                context.publishEvent(new Office.Later(TransactionPhase.valueOf(name().replace("_LISTENER", "")), work));
        }
    }

    private static void afterCompletionInHibernate(ApplicationContext context, Runnable work) {
        EntityManager entities = Objects.requireNonNull(
                EntityManagerFactoryUtils.getTransactionalEntityManager(context.getBean(EntityManagerFactory.class)));
        entities.unwrap(Session.class).getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }
}
