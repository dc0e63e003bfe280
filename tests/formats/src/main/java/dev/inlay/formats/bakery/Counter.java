package dev.inlay.formats.bakery;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;
import dev.inlay.pubsub.Topic;
import java.time.OffsetDateTime;

/** The tasks, the jobs and the listener that only the writer without {@code inlay.defaults} had. */
class Counter extends Shelf {

    record Pickup(OffsetDateTime at) {}

    Counter(Calls calls) {
        super(calls);
    }

    @Durable(attempts = 1)
    public void wrap(String product) {
        calls.add("wrap", product);
    }

    /** For the writer, one of the two day fields had to match. */
    @Job(value = "stocktake", cron = "0 10 8 13 * MON", zone = "UTC")
    public void stocktake() {
        calls.add("stocktake", JobContext.current().dueTime().toString());
    }

    /** For the writer, 02:20 was due only once when the clocks go back. */
    @Job(value = "air", cron = "0 20 2,9 * * *", zone = "Europe/Berlin")
    public void air() {
        calls.add("air", JobContext.current().dueTime().toString());
    }

    @Job("audit")
    public void audit() {
        calls.add("audit", JobContext.current().dueTime().toString());
    }

    @Topic(name = "sales")
    void sold(String product) {
        calls.add("sold", product);
    }
}
