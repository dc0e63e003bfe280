package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.TaskSink;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.LateLookup;
import dev.inlay.spring.internal.outbox.NoOutbox;
import dev.inlay.spring.internal.transaction.CallerConnection;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.sql.Connection;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Makes background tasks part of the caller's transaction: in the table of jobs if that is in its database, else in the outbox. Thread-safe. */
final class TaskTransactions implements TaskSink.Source {

    /** Looked up late, because a transaction manager may depend on a bean that uses jobs. */
    private final Supplier<List<TaskDatabase>> databases;

    private final JobChanges changes;
    private final TaskOutbox outbox;

    TaskTransactions(Supplier<List<SqlDatabase>> databases, JobChanges changes, TaskOutbox outbox) {
        this.databases = new LateLookup<>(
                () -> databases.get().stream().map(TaskTransactions::forTasks).toList());
        this.changes = changes;
        this.outbox = outbox;
    }

    private static TaskDatabase forTasks(SqlDatabase database) {
        return database instanceof JdbcDatabase jdbc
                ? new JdbcTaskDatabase(jdbc)
                : new R2dbcTaskDatabase((R2dbcDatabase) database);
    }

    @Override
    public Mono<TaskSink> current() {
        return CallerTransaction.choose(databases.get(), TaskDatabase::database, database -> false)
                .<TaskSink>map(Sink::new)
                .switchIfEmpty(Mono.defer(CallerTransaction::isInAny)
                        .filter(isOpen -> isOpen)
                        .flatMap(isOpen -> Mono.error(TaskOutbox.refusal(
                                NoOutbox.UNKNOWN_DATABASE.cause(), NoOutbox.UNKNOWN_DATABASE.cure()))));
    }

    @Override
    public JobClient clientWith(Connection connection) {
        if (databases.get().stream().noneMatch(each -> each.database() instanceof JdbcDatabase)) {
            throw CallerErrors.cannotJoinConnection();
        }
        return new ConnectionJobs(new CallerConnection(connection), changes, outbox).client();
    }

    private final class Sink implements TaskSink {

        private final TaskDatabase caller;

        Sink(TaskDatabase caller) {
            this.caller = caller;
        }

        @Override
        public Mono<Void> add(List<JobSpec> tasks, Supplier<List<PublishRequest>> events) {
            return changes.taskTable()
                    .insert(caller, tasks)
                    .switchIfEmpty(Mono.defer(() -> outbox.insert(caller, events.get())))
                    .flatMap(caller.database()::afterCommit);
        }

        @Override
        public <T> Mono<T> await(Mono<T> read) {
            return caller.await(read);
        }

        @Override
        public boolean staysOnThread() {
            return caller.database() instanceof JdbcDatabase;
        }
    }
}
