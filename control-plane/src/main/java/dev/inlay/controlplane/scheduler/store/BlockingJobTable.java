package dev.inlay.controlplane.scheduler.store;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.sql.FailedStatements;
import dev.inlay.internal.job.store.sql.JobStatements;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.sql.Session;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The jobs as an administrator sees them, with their progress. It is no replica, and works whether schedulers run or not: they
 * notice deleted and replaced jobs as they notice the changes of another replica. For one thread.
 */
public final class BlockingJobTable implements AutoCloseable {

    private static final int PAGE_SIZE = 256;

    /** Each page sorts the failed triggers of its application. */
    private static final int FAILED_PAGE_SIZE = 5000;

    private final JobStatements jobs;
    private final FailedStatements failed;
    private final Session session;

    /** A job with its data; null if it has none. */
    public record Entry(Trigger trigger, @Nullable Any data) {}

    /** Receives jobs. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Trigger job) throws IOException, SQLException;
    }

    /** Connects, and creates the tables if no scheduler has yet. */
    public BlockingJobTable(String url, Properties credentials) throws SQLException {
        SchedulerConnector connector = new SchedulerConnector(url, credentials);
        jobs = new JobStatements(connector.scope());
        failed = new FailedStatements(connector.scope());
        session = connector.open();
    }

    /** Visits the jobs whose keys start with a prefix, a page at a time, so that memory does not grow with their number. */
    public void scan(String prefix, Visitor visitor) throws IOException, SQLException {
        KeyRange range = KeyRange.of(prefix);
        List<Trigger> page = jobs.page(session, range.from(), range.to(), PAGE_SIZE);
        while (!page.isEmpty()) {
            for (Trigger job : page) {
                visitor.visit(job);
            }
            page = jobs.page(session, page.get(page.size() - 1).key(), range.to(), PAGE_SIZE);
        }
    }

    public Optional<Entry> get(String key) throws SQLException {
        return jobs.getWithProgress(session, key, Entry::new);
    }

    /** Returns whether the job existed. */
    public boolean delete(String key) throws SQLException {
        return jobs.delete(key).execute(session) > 0;
    }

    /** Returns the number of deleted jobs. */
    public int deleteAll(String prefix) throws SQLException {
        return Math.toIntExact(jobs.deleteAll(session, prefix));
    }

    /** Stores all of the jobs or none, and replaces those with the same keys. */
    public void restore(List<Entry> entries) throws SQLException {
        session.transaction(open -> jobs.restore(open, entries, Entry::trigger, Entry::data));
    }

    /** Receives failed triggers, without their data. */
    @FunctionalInterface
    public interface FailedVisitor {
        void visit(FailedTrigger trigger, NamedJob job) throws IOException;
    }

    /** Visits the failed triggers of a namespace: an application at a time, newest first. */
    public void scanFailed(String namespace, FailedVisitor visitor) throws IOException, SQLException {
        KeyRange all = KeyRange.of(JobKeys.failedOf(namespace));
        String prefix = failed.firstApplication(session, all);
        while (prefix != null) {
            int visited = 0;
            List<FailedStatements.Entry> page;
            do {
                page = failed.list(session, prefix, visited, FAILED_PAGE_SIZE);
                for (FailedStatements.Entry entry : page) {
                    visitor.visit(entry.trigger(), entry.job());
                }
                visited += page.size();
            } while (page.size() == FAILED_PAGE_SIZE);
            prefix = failed.firstApplication(session, all.after(prefix));
        }
    }

    public boolean hasFailed(String namespace, String id) throws SQLException {
        return failed.exists(session, JobKeys.failedOf(namespace), id);
    }

    /** Returns the number of triggers that are due again. The id is null for all. */
    public int retryFailed(String namespace, @Nullable String id, Instant now) throws SQLException {
        return failed.retry(session, JobKeys.failedOf(namespace), id, now);
    }

    /** Returns the number of deleted triggers. The id is null for all. */
    public int discardFailed(String namespace, @Nullable String id) throws SQLException {
        return failed.discard(session, JobKeys.failedOf(namespace), id);
    }

    @Override
    public void close() {
        session.close();
    }
}
