package com.example.ledger;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.ReadOnly;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** Inserts a row for each sale, and counts the sales in its state. */
@Actor("Till")
class TillActor {

    private final ActorState<Integer> sales;
    private final ActorContext context;
    private final ApplicationEventPublisher events;
    private final ObjectProvider<JdbcTemplate> jdbc;
    private final ObjectProvider<DatabaseClient> r2dbc;

    TillActor(
            ActorState<Integer> sales,
            ActorContext context,
            ApplicationEventPublisher events,
            ObjectProvider<JdbcTemplate> jdbc,
            ObjectProvider<DatabaseClient> r2dbc) {
        this.sales = sales;
        this.context = context;
        this.events = events;
        this.jdbc = jdbc;
        this.r2dbc = r2dbc;
    }

    @Transactional
    public int sell(String id) {
        jdbc.getObject().update("insert into entries values (?)", id);
        events.publishEvent(id);
        return count();
    }

    @Transactional
    public Mono<Integer> sellReactively(String id) {
        return r2dbc.getObject()
                .sql("insert into entries values (:id)")
                .bind("id", id)
                .then()
                .then(Mono.fromSupplier(this::count));
    }

    @Transactional
    public Mono<Integer> sellReactivelyAndFailCommit(String id) {
        context.createReminder("close", Schedule.after(Duration.ofHours(1)));
        return org.springframework.transaction.reactive.TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> transaction.registerSynchronization(new FailingCommit()))
                .then(sellReactively(id));
    }

    private static final class FailingCommit
            implements org.springframework.transaction.reactive.TransactionSynchronization {
        @Override
        public Mono<Void> beforeCommit(boolean isReadOnly) {
            return Mono.error(new IllegalArgumentException("no commit"));
        }
    }

    public Mono<Integer> sellWithoutTransaction(String id) {
        return Mono.fromSupplier(() -> sell(id));
    }

    @Transactional
    public int sellAndFailCommit(String id) {
        context.createReminder("close", Schedule.after(Duration.ofHours(1)));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean isReadOnly) {
                throw new IllegalArgumentException("no commit");
            }
        });
        return sell(id);
    }

    @Transactional
    public int sellAndCountAfterCommit(String id) {
        context.createReminder("close", Schedule.after(Duration.ofHours(1)));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                count();
            }
        });
        return sell(id);
    }

    @Reminder
    void close() {
        sales.delete();
    }

    public int planAudit(String id) {
        context.createReminder("audit", Schedule.after(Duration.ofMillis(1)), id);
        return sales();
    }

    @Reminder
    @Transactional
    void audit(String id) {
        sell(id);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                throw new IllegalStateException("nobody to tell");
            }
        });
    }

    private int count() {
        return sales.update(0, before -> before + 1);
    }

    @ReadOnly
    public int sales() {
        return sales.get().orElse(0);
    }
}
