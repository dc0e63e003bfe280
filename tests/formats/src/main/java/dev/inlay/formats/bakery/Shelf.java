package dev.inlay.formats.bakery;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;

/** The writer named the work of inherited methods {@code Shelf.dust}, {@code Shelf.polish} and {@code restock}, and not after the bean. */
abstract class Shelf {

    final Calls calls;

    Shelf(Calls calls) {
        this.calls = calls;
    }

    @Job(cron = "0 25 8 2 11 *", zone = "UTC")
    public void dust() {
        calls.add("dust", JobContext.current().dueTime().toString());
    }

    @Job(cron = "0 25 8 2 11 *", zone = "UTC")
    public void polish() {
        calls.add("polish", JobContext.current().dueTime().toString());
    }

    @Durable("restock")
    public void restock(String product) {
        calls.add("restock", product);
    }
}
