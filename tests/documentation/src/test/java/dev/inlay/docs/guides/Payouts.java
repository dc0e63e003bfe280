package dev.inlay.docs.guides;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskFailure;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
class Payouts {

    private static final Logger log = LoggerFactory.getLogger(Payouts.class);

    private final BlockingJobClient jobs;

    Payouts(JobClient jobs) {
        this.jobs = jobs.blocking();
    }

    void approved(String customer, long invoice) {
        TaskOptions inTurn = TaskOptions.now().withConcurrencyKey(customer);
        jobs.enqueue(Payouts.class, payouts -> payouts.pay(invoice), inTurn);
    }

    boolean changed(long invoice) {
        TaskOptions debounced = TaskOptions.after(Duration.ofMinutes(5))
                .withKey("invoice-" + invoice)
                .onDuplicate(OnDuplicate.REPLACE);
        TaskReceipt receipt = jobs.submit(Payouts.class, payouts -> payouts.check(invoice), debounced);
        return receipt.outcome() == TaskReceipt.Outcome.REPLACED;
    }

    @Durable
    public void check(long invoice) {
        log.info("Checking invoice {}", invoice);
    }

    @Durable(attempts = 5, onFailure = "notPaid")
    public void pay(long invoice) {
        log.info("Paying invoice {}", invoice);
    }

    @Durable
    public void notPaid(long invoice, TaskFailure failure) {
        log.error("Invoice {} was not paid: {}", invoice, failure.message());
    }
}
