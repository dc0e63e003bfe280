package dev.inlay.benchmarks.startup.jdbc;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application with a database. With {@code --db-scheduler}, it has a scheduled job and a background task. */
@SpringBootApplication
@RestController
public class JdbcApplication {

    JdbcApplication(DataSource pool, JdbcTemplate jdbc, Environment environment) {
        // Starts the pool, as a migration would.
        jdbc.execute("select 1");
        if (environment.containsProperty("db-scheduler")) {
            DbScheduler.start(pool, jdbc);
        }
    }

    public static void main(String[] arguments) {
        SpringApplication.run(JdbcApplication.class, arguments);
    }

    @GetMapping("/")
    String index() {
        return "ready";
    }

    /** A class of its own, so that the plain application loads nothing of the library. */
    private static final class DbScheduler {

        private static final String TABLE = """
                create table if not exists scheduled_tasks (
                  task_name text, task_instance text, primary key (task_name, task_instance),
                  task_data bytea, version bigint not null, priority smallint, consecutive_failures int,
                  picked boolean not null, picked_by text, execution_time timestamptz not null,
                  last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz)""";

        static void start(DataSource pool, JdbcTemplate jdbc) {
            jdbc.execute(TABLE);
            Scheduler.create(pool, Tasks.oneTime("work").execute((instance, context) -> {}))
                    .startTasks(Tasks.recurring("nightly", Schedules.cron("0 0 3 * * *"))
                            .execute((instance, context) -> jdbc.execute("select 1")))
                    .registerShutdownHook()
                    .build()
                    .start();
        }
    }
}
