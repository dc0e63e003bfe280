package dev.inlay.brokers.cluster;

import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobName;
import dev.inlay.job.JobOptions;
import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the tests add to order-service: jobs that print when they are scheduled and when they run. */
public class ObservedJobs {

    static final String SCHEDULED = "job scheduled: ";
    static final String RUNNING = "job running: ";
    static final String PERIODIC = "periodic";

    private final JobClient jobs;

    ObservedJobs(JobClient jobs) {
        this.jobs = jobs;
    }

    @EventListener
    void scheduleSteadily(ApplicationReadyEvent event) {
        Flux.interval(Duration.ofMillis(250))
                .onBackpressureDrop()
                .concatMap(tick -> schedule("once-" + UUID.randomUUID()), 0)
                .subscribe();
    }

    private Mono<Void> schedule(String name) {
        return jobs.schedule(name, JobOptions.after(Duration.ofSeconds(2)))
                .doOnSuccess(done -> print(SCHEDULED, name))
                .onErrorComplete();
    }

    /** Long enough that some are running at each fault. */
    @Job("once-*")
    Mono<Void> once(@JobName String name) {
        print(RUNNING, name);
        return Mono.delay(Duration.ofMillis(500)).then();
    }

    @Job(value = PERIODIC, every = "1s")
    void periodic() {
        print(RUNNING, PERIODIC);
    }

    private static void print(String event, String name) {
        System.out.println(event + name + " " + System.currentTimeMillis());
    }
}
