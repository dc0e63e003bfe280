package dev.inlay.docs.guides;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
class Dunning {

    record Invoice(String id, int amount) {}

    private static final Logger log = LoggerFactory.getLogger(Dunning.class);

    private final BlockingJobClient jobs;

    Dunning(BlockingJobClient jobs) {
        this.jobs = jobs;
    }

    void sent(Invoice invoice) {
        jobs.schedule("overdue-" + invoice.id(), JobOptions.after(Duration.ofDays(14)), invoice);
    }

    void paid(Invoice invoice) {
        jobs.delete("overdue-" + invoice.id());
    }

    @Job("overdue-*")
    void overdue(Invoice invoice) {
        log.info("Invoice {} is overdue", invoice.id());
    }
}
