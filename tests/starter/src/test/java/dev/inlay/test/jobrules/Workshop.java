package dev.inlay.test.jobrules;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application whose job methods have the default policies, unless a test needs another one. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableScheduling
class Workshop {

    static final String START = "2030-01-07T08:00:00Z";

    /** What was called, and how many seconds after the start. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    private final TestTime time;

    @Retention(RetentionPolicy.RUNTIME)
    @InlayTest(
            startTime = START,
            properties = {"spring.main.web-application-type=none", "inlay.jobs.include=Workshop.*,order-*,broken-*"})
    @interface WorkshopTest {}

    Workshop(TestTime time) {
        this.time = time;
    }

    private void note(String call) {
        calls.add(call + " at "
                + Duration.between(Instant.parse(START), time.now()).toSeconds());
    }

    @Durable
    void make(String item) {
        note(item);
    }

    @Durable
    void makeSlowly(String item) throws InterruptedException {
        note(item);
        time.sleep(Duration.ofMinutes(1));
    }

    @Durable(keepArguments = true)
    void engrave(String text) {
        note(text);
    }

    @Durable
    void dry() throws InterruptedException {
        time.sleep(Duration.ofHours(2));
        note("dry");
    }

    @Durable(concurrency = 1)
    void makeInTurn(int item) {
        note(String.valueOf(item));
    }

    @Durable
    void fail() {
        note("fail");
        throw new IllegalStateException("no wood");
    }

    @Durable(attempts = 1, failedRetention = "${workshop.retention:30d}")
    void pay(int order) {
        throw new IllegalStateException("the bank is closed");
    }

    @Durable(timeout = "10s", attempts = 2, backoff = "1ms")
    void ignoreInterrupt() throws InterruptedException {
        note("begun");
        try {
            time.sleep(Duration.ofHours(1));
        } catch (InterruptedException e) {
            time.sleep(Duration.ofMinutes(1));
        }
    }

    @Durable
    @Scheduled(cron = "-")
    void disabled() {
        note("disabled");
    }

    @Durable("paint")
    void notIncluded() {
        note("paint");
    }

    @Job("order-*")
    void order(String item) {
        note(item);
    }

    @Job(value = "broken-*", attempts = 2, backoff = "10m")
    void broken() {
        calls.add("attempt " + JobContext.current().attempt() + " for "
                + JobContext.current().dueTime());
        throw new IllegalStateException("no glue");
    }
}
