package dev.inlay.samples.order;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Component;
import org.springframework.util.NumberUtils;

/** Jobs in each state that the dashboard shows, and a full queue. */
@Component
class Letters implements ApplicationRunner {

    private final BlockingJobClient jobs;
    private final WorkflowClient workflows;
    private final PublishClient events;
    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    Letters(JobClient jobs, WorkflowClient workflows, PublishClient events) {
        this.events = events;
        this.jobs = jobs.blocking();
        this.workflows = workflows;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        jobs.enqueueAll(Letters.class, List.of("1@example.com", "2@example.com", "3@example.com"), Letters::send);
        jobs.enqueue(Letters.class, Letters::archive);
        events.blocking().publish("pubsub", "returns", "P-17");
        jobs.enqueue(Letters.class, letters -> letters.send("<b>later</b>"), TaskOptions.after(Duration.ofDays(400)));
        for (int order = 4710; order <= 4712; order++) {
            int number = order;
            TaskOptions labelled = TaskOptions.now().withLabel("Mail for order " + number);
            jobs.enqueue(Letters.class, letters -> letters.confirm(number), labelled);
        }
        jobs.enqueue(
                Letters.class,
                letters -> letters.pay("DE02 1203"),
                TaskOptions.now().withKey("payout-17"));
        jobs.pause("Letters.export");
        jobs.enqueueAll(
                Letters.class,
                List.of("ann", "ann", "ann", "bob", "bob", "Café Müller", "Café Müller"),
                Letters::export,
                TaskOptions.now()::withConcurrencyKey);
        jobs.schedule("remind-later", JobOptions.after(Duration.ofDays(2)));
        for (String id : List.of("1", "2", "3")) {
            jobs.schedule("remind-東京 +" + id, JobOptions.after(Duration.ofDays(1)));
            workflows.start(Audit.class, "audit-" + id, Audit::run).block();
        }
    }

    @Durable(attempts = 1)
    public void send(String address) {
        if (tried.add(address)) {
            throw new IllegalStateException("cannot send to " + address, new IOException("the mailbox is full"));
        }
    }

    @Durable(attempts = 1)
    public void confirm(int order) {
        if (order == 4711) {
            // Spring's frames come first, as with a statement that fails.
            NumberUtils.parseNumber("EC1A", Integer.class);
        }
    }

    @Durable(backoff = "1h")
    public void pay(String account) {
        throw new IllegalStateException("the bank is closed");
    }

    @Durable
    public void archive() throws InterruptedException {
        JobContext.current().progress(3, 10);
        new CountDownLatch(1).await();
    }

    @Durable(concurrencyPerKey = 1)
    public void export(String customer) {}

    @Job(value = "nightly", cron = "0 0 ${nightly.hour} * * *", attempts = 1)
    public void print() {
        JobContext.current().log("Printing the report");
        throw new IllegalStateException("the printer has no paper");
    }

    @Job(every = "2s")
    public void collect() {}

    @Topic(name = "returns", deadLetterTopic = "returns.rejected")
    public void returned(String parcel) {
        throw new DropEventException("the parcel " + parcel + " is unknown");
    }

    @Job("remind-*")
    public void remind() {}
}

@Workflow(value = "Audit", queue = "audits")
class Audit {

    private final WorkflowContext flow;

    Audit(WorkflowContext flow) {
        this.flow = flow;
    }

    @Run
    public String run() {
        flow.sleep(Duration.ofDays(1));
        return "audited";
    }
}
