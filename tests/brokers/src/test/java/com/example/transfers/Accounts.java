package com.example.transfers;

import dev.inlay.workflow.Activities;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Nothing in these tables prevents a second booking. */
@Activities
class Accounts {

    private final JdbcClient database;
    private final AtomicBoolean hasBooked = new AtomicBoolean();

    Accounts(JdbcClient database) {
        this.database = database;
    }

    /** Returns the number of its booking. */
    @Transactional
    public long debit(Transfer transfer) {
        return book(transfer.id(), transfer.source(), -transfer.amount());
    }

    @Transactional
    public void credit(Transfer transfer) {
        book(transfer.id(), transfer.target(), transfer.amount());
    }

    /** Shows that the history has both results, so that neither activity is sent again. */
    public void finish(int transfer, long debit) {
        database.sql("UPDATE transfers SET debit = ? WHERE id = ?")
                .params(debit, transfer)
                .update();
    }

    private long book(int transfer, int account, int amount) {
        if (!hasBooked.getAndSet(true)) {
            System.out.println(TransferService.BOOKED);
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                holdIfAsked(TransferService.BEFORE_COMMIT);
            }

            @Override
            public void afterCommit() {
                holdIfAsked(TransferService.AFTER_COMMIT);
            }
        });
        database.sql("UPDATE accounts SET balance = balance + ? WHERE id = ?")
                .params(amount, account)
                .update();
        KeyHolder booking = new GeneratedKeyHolder();
        database.sql("INSERT INTO bookings (transfer, amount) VALUES (?, ?)")
                .params(transfer, amount)
                .update(booking, "id");
        return booking.getKey().longValue();
    }

    private static void holdIfAsked(String point) {
        if (Files.exists(Path.of(System.getenv("HOME"), point))) {
            System.out.println(TransferService.HELD);
            while (true) {
                LockSupport.park();
            }
        }
    }
}
