package com.example.runs.rules;

import dev.inlay.job.Durable;
import java.util.concurrent.Callable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** {@link WovenTransactionTests} weaves a copy of this class. */
public class Bookings {

    @Autowired
    Callable<?> work;

    @Durable(value = "book", attempts = 3, backoff = "10ms")
    @Scheduled(cron = "${in-half-a-year}")
    @Transactional
    public void book() throws Exception {
        work.call();
    }
}
