package dev.inlay.benchmarks.startup.jobs;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application with a database, which uses Inlay only for a scheduled job and a background task. */
@SpringBootApplication
@RestController
public class JobsApplication {

    private final JdbcTemplate jdbc;
    private final BlockingJobClient jobs;
    private final Semaphore runs = new Semaphore(0);

    JobsApplication(JdbcTemplate jdbc, BlockingJobClient jobs) {
        this.jdbc = jdbc;
        this.jobs = jobs;
        // Starts the pool, as a migration would.
        jdbc.execute("select 1");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(JobsApplication.class, arguments);
    }

    @GetMapping("/")
    String index() {
        return "ready";
    }

    /** Responds when a task has run. */
    @GetMapping("/task")
    String task() throws InterruptedException {
        jobs.enqueue(JobsApplication.class, bean -> bean.work());
        runs.acquire();
        return "done";
    }

    @GetMapping("/threads")
    String threads() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).collect(Collectors.joining("\n"));
    }

    @Durable
    public void work() {
        runs.release();
    }

    @Job(value = "nightly", cron = "0 0 3 * * *")
    public void nightly() {
        jdbc.execute("select 1");
    }
}
