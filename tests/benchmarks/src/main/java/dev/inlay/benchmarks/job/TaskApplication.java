package dev.inlay.benchmarks.job;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;

/** The driver with the starter and background tasks, as the only member of a cluster. The history and all limits are the defaults. */
@EnableAutoConfiguration
class TaskApplication {

    private static final JobLoad LOAD = new JobLoad();

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(TaskApplication.class, arguments);
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        LOAD.serve(
                arguments,
                application,
                id -> jobs.enqueue(TaskApplication.class, bean -> bean.run(id)),
                id -> jobs.enqueue(TaskApplication.class, bean -> bean.book(id)));
    }

    @Durable
    public void run(long id) {
        LOAD.ran(id);
    }

    @Durable
    @Transactional
    public void book(long id) {
        LOAD.book(id);
    }
}
