package dev.inlay.formats.bakery;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;
import dev.inlay.job.TaskFailure;
import dev.inlay.pubsub.Topic;
import org.slf4j.MDC;

/** The tasks, the jobs and the listener. */
class Oven {

    /** The writer's field had the name {@code text}. */
    record Sticker(String caption) {}

    private final Calls calls;

    Oven(Calls calls) {
        this.calls = calls;
    }

    /** The writer had the parameters in the other order. */
    @Durable
    public void bake(String batch, String product) {
        calls.add(batch, product + " of " + MDC.get("tenant"));
    }

    @Durable
    public void deliver(Delivery delivery) {
        calls.add("deliver", delivery.at().toString());
    }

    @Durable
    public void stick(Sticker sticker) {
        calls.add("stick", sticker.toString());
    }

    /** The writer had {@code failedRetention = "30d"}. */
    @Durable(attempts = 1, onFailure = "notGlazed")
    public void glaze(String product) {
        calls.add("glaze", product + " of " + MDC.get("tenant"));
    }

    @Durable
    public void notGlazed(String product, TaskFailure failure) {
        calls.add(
                "notGlazed",
                "%s of %s: %s, %d, %s, %s"
                        .formatted(
                                product,
                                MDC.get("tenant"),
                                failure.task(),
                                failure.attempts(),
                                failure.type(),
                                failure.message()));
    }

    /** The first writer had the name {@code rinse} and the former name {@code clean}. The second writer did not declare the job. */
    @Job(value = "clean", cron = "0 0 3 * * *", zone = "UTC")
    public void clean() {
        calls.add("clean", JobContext.current().dueTime().toString());
    }

    /** The writers had the name {@code sweep} and the former name {@code brush}. */
    @Job(value = "brush", cron = "0 15 8 2 11 *", zone = "UTC")
    public void brush() {
        calls.add("brush", JobContext.current().dueTime().toString());
    }

    @Job("count")
    public void count(String text) {
        calls.add("count", text);
    }

    /** The writer's parameter was an {@code Integer}. */
    @Topic(name = "wishes")
    void wish(String wish) {
        calls.add("wish", wish);
    }
}
