package dev.inlay.benchmarks.job;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** The driver with db-scheduler, in the mode and with the limits that its manual gives for a high throughput. It keeps no history. */
@EnableAutoConfiguration
class DbSchedulerApplication {

    /** With only the index that its poll needs. */
    private static final String TABLE = """
            create table scheduled_tasks (
              task_name text, task_instance text, primary key (task_name, task_instance),
              task_data bytea, version bigint not null, priority smallint, consecutive_failures int,
              picked boolean not null, picked_by text, execution_time timestamptz not null,
              last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz);
            create index on scheduled_tasks (execution_time)""";

    /** Instead of its immediate execution, which would poll before the commit. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(DbSchedulerApplication.class, arguments);
        DataSource pool = application.getBean(DataSource.class);
        new JdbcTemplate(pool).execute(TABLE);
        JobLoad load = new JobLoad();
        OneTimeTask<Long> task =
                Tasks.oneTime("work", Long.class).execute((instance, context) -> load.ran(instance.getData()));
        Scheduler scheduler = Scheduler.create(new TransactionAwareDataSourceProxy(pool), task)
                .threads(JobBenchmark.WORKERS)
                .pollUsingLockAndFetch(1.0, 4.0)
                .pollingInterval(POLL_INTERVAL)
                .build();
        scheduler.start();
        load.serve(
                arguments,
                application,
                id -> scheduler.scheduleIfNotExists(task.instance(Long.toString(id), id), Instant.now()));
    }
}
