package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import java.util.regex.Pattern;

/** The names of the queues in a shared {@link JobStore}. */
public final class QueueNames {

    public static final String SCHEDULED = "scheduled";

    /** The number of a run follows. */
    public static final String CLAIMED = "replica:";

    public static final String PARKED = "target:";

    /**
     * A release that knows no methods takes such a queue for that of a replica that has ended, and schedules its jobs again. So no job
     * stays behind after a rollback. Tasks, which that release cannot run, wait under {@link #PARKED}. The names sort after
     * those with a number.
     */
    public static final String PARKED_FOR_METHOD = CLAIMED + "method:";

    /** There may be as many of these queues as tasks, so they sort after all that a release without them polls. */
    public static final String PARKED_FOR_KEY = "waiting:";

    /** Each method has a queue of its failed triggers. */
    private static final String FAILED = "failures:";

    /** Releases up to 29c4e4d7 have stored this as the one queue of all failed triggers. In Redis, the prefix of an application follows. */
    public static final String FORMER_FAILED = "failed";

    private static final Pattern OF_FAILED = Pattern.compile(FAILED + "(.*?\\|\\|.*?\\|\\|)(.*)", Pattern.DOTALL);

    private QueueNames() {}

    /** The queue of the triggers that are parked for a target. */
    public static String parked(QueueTarget target) {
        return switch (target) {
            case QueueTarget.Key _ -> PARKED_FOR_KEY + target.text();
            case QueueTarget.Method method when method.isJob() -> PARKED_FOR_METHOD + target.text();
            default -> PARKED + target.text();
        };
    }

    /** What the queues of the concurrency keys of a method begin with. A key follows. */
    public static String ofKeys(QueueTarget method) {
        return PARKED_FOR_KEY + QueueTarget.Key.prefixOf(method);
    }

    /** The inverse of {@link #parked}. */
    public static QueueTarget targetOf(String queue) {
        String prefix = queue.startsWith(PARKED_FOR_KEY)
                ? PARKED_FOR_KEY
                : queue.startsWith(PARKED) ? PARKED : PARKED_FOR_METHOD;
        return QueueTarget.parse(queue.substring(prefix.length()));
    }

    public static QueuedJob.Place placeOf(String queue) {
        if (queue.startsWith(PARKED) || queue.startsWith(PARKED_FOR_METHOD) || queue.startsWith(PARKED_FOR_KEY)) {
            return QueuedJob.Place.PARKED;
        }
        return queue.startsWith(CLAIMED) ? QueuedJob.Place.CLAIMED : QueuedJob.Place.SCHEDULED;
    }

    /**
     * The queue of the failed triggers of a method.
     *
     * @param prefix see {@link JobKeys#failedOf}
     * @param method no characters give what the queues of the prefix begin with
     */
    public static String failed(String prefix, String method) {
        return FAILED + prefix.substring(JobKeys.FAILED.length()) + method;
    }

    /** Whether it is a result of {@link #failed}. */
    public static boolean isFailedOfMethod(String queue) {
        return queue.startsWith(FAILED);
    }

    public static boolean isFailed(String queue) {
        return isFailedOfMethod(queue) || queue.startsWith(FORMER_FAILED);
    }

    /** The first argument of {@link #failed}. */
    public static String prefixOfFailed(String queue) {
        return JobKeys.FAILED + OF_FAILED.matcher(queue).replaceFirst("$1");
    }

    /** The second argument of {@link #failed}. */
    public static String methodOfFailed(String queue) {
        return OF_FAILED.matcher(queue).replaceFirst("$2");
    }
}
