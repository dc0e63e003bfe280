package dev.inlay.benchmarks.job;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;

/** The driver with the starter and a named job for each call, as the only member of a cluster. The history and all limits are the defaults. */
@EnableAutoConfiguration
class NamedJobApplication {

    private static final JobLoad LOAD = new JobLoad();

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(NamedJobApplication.class, arguments);
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        LOAD.serve(
                arguments,
                application,
                id -> jobs.schedule("work-" + id, JobOptions.after(Duration.ZERO), id),
                id -> jobs.schedule("book-" + id, JobOptions.after(Duration.ZERO), id));
    }

    @Job("work-*")
    public void run(long id) {
        LOAD.ran(id);
    }

    @Job("book-*")
    @Transactional
    public void book(long id) {
        LOAD.book(id);
    }
}
