package dev.inlay.benchmarks.job;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.jdbc.MySQL8JdbcCustomization;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import dev.inlay.benchmarks.rig.MySql;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** The driver with db-scheduler, in the mode and with the limits that its manual gives for a high throughput. It keeps no history. */
@EnableAutoConfiguration
class DbSchedulerApplication {

    /** Under repeatable read, its poll would lock the gaps into which tasks are inserted. */
    static final List<String> MYSQL_TUNING =
            List.of("--spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED");

    /** With only the index that its poll needs. */
    private static final String POSTGRESQL_TABLE = """
            create table scheduled_tasks (
              task_name text, task_instance text, primary key (task_name, task_instance),
              task_data bytea, version bigint not null, priority smallint, consecutive_failures int,
              picked boolean not null, picked_by text, execution_time timestamptz not null,
              last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz);
            create index on scheduled_tasks (execution_time)""";

    private static final String MYSQL_TABLE = """
            create table scheduled_tasks (
              task_name varchar(100), task_instance varchar(100), primary key (task_name, task_instance),
              task_data blob, version bigint not null, priority smallint, consecutive_failures int,
              picked boolean not null, picked_by varchar(50), execution_time timestamp(6) not null,
              last_heartbeat timestamp(6) null, last_success timestamp(6) null, last_failure timestamp(6) null,
              index (execution_time))""";

    /** Instead of its immediate execution, which would poll before the commit. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(DbSchedulerApplication.class, arguments);
        DataSource pool = application.getBean(DataSource.class);
        String server = application.getEnvironment().getRequiredProperty(JobBenchmark.SERVER);
        boolean isPostgres = server.equals(JobBenchmark.POSTGRESQL);
        new JdbcTemplate(pool).execute(isPostgres ? POSTGRESQL_TABLE : MYSQL_TABLE);
        JobLoad load = new JobLoad();
        OneTimeTask<Long> task =
                Tasks.oneTime("work", Long.class).execute((instance, context) -> load.ran(instance.getData()));
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        OneTimeTask<Long> booking = Tasks.oneTime("book", Long.class)
                .execute((instance, context) ->
                        transactions.executeWithoutResult(status -> load.book(instance.getData())));
        SchedulerBuilder builder = Scheduler.create(new TransactionAwareDataSourceProxy(pool), task, booking)
                .threads(JobBenchmark.WORKERS)
                .pollUsingLockAndFetch(1.0, 4.0)
                .pollingInterval(POLL_INTERVAL);
        if (!isPostgres) {
            builder.alwaysPersistTimestampInUTC();
        }
        if (server.equals(MySql.label(Vendor.MARIADB))) {
            // Its dialect for MariaDB refuses lock-and-fetch. That for MySQL works there too.
            builder.jdbcCustomization(new MySQL8JdbcCustomization(true));
        }
        Scheduler scheduler = builder.build();
        scheduler.start();
        load.serve(
                arguments,
                application,
                id -> scheduler.scheduleIfNotExists(task.instance(Long.toString(id), id), Instant.now()),
                id -> scheduler.scheduleIfNotExists(booking.instance(Long.toString(id), id), Instant.now()));
    }
}
