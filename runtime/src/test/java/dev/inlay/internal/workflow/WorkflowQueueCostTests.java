package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.workflow.WorkflowClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What a queue costs the store and the scheduler, counted on three instances. */
@Tag("slow")
class WorkflowQueueCostTests {

    private static final int BACKLOG = Integer.getInteger("inlay.workflows.queued", 2_000);
    private static final int CALLERS = 32;
    private static final int SLOTS = 10;

    /** For each workflow. */
    private record Cost(double roundTrips, double keys, double bytes, double millis) {

        static Cost of(Lab lab, int workflows, Runnable work) {
            lab.store.calls = 0;
            lab.store.operations = 0;
            lab.store.writtenBytes = 0;
            lab.scheduler.writes = 0;
            long start = lab.time.nanoTime();
            work.run();
            double count = workflows;
            Cost cost = new Cost(
                    (lab.store.calls + lab.scheduler.writes) / count,
                    lab.store.operations / count,
                    lab.store.writtenBytes / count,
                    lab.time.since(start).toMillis() / count);
            LoggerFactory.getLogger(Cost.class).info("{} workflows: {}", workflows, cost);
            return cost;
        }
    }

    @Test
    void enteringAndPassingCostNoMoreInABacklogOfTenTimesTheSize() {
        List<Cost> small = enterAndPass(BACKLOG / 10);
        List<Cost> large = enterAndPass(BACKLOG);

        // The margin is for the first and last batches, which have fewer reservations to store.
        assertThat(large).zipSatisfy(small, (cost, limit) -> {
            assertThat(cost.roundTrips()).isLessThan(1.05 * limit.roundTrips());
            assertThat(cost.keys()).isLessThan(1.05 * limit.keys());
            assertThat(cost.bytes()).isLessThan(1.05 * limit.bytes());
        });
    }

    private static List<Cost> enterAndPass(int count) {
        try (BeanLab beans = new BeanLab(1, 3, false)) {
            useQueue(beans, SLOTS);
            beans.deploy(run -> run.input.isEmpty() ? run.shop.echo("") : run.next());
            IntStream.range(0, SLOTS).forEach(slot -> beans.start("holder" + slot, "waits"));
            WorkflowClient client = beans.client();
            Cost entering = Cost.of(beans.lab, count, () -> {
                beans.lab.result(Flux.range(0, count)
                        .flatMap(number -> start(client, number), CALLERS)
                        .then());
                beans.lab.pass(Duration.ofMinutes(1));
            });
            Cost passing = Cost.of(beans.lab, count, () -> {
                IntStream.range(0, SLOTS)
                        .forEach(slot -> beans.repeat(
                                any -> client.signal(Script.class, "holder" + slot, script -> script.add(""))));
                beans.lab.pass(Duration.ofMillis(50).multipliedBy(count));
            });
            assertThat(beans.calls).hasSize(count);
            return List.of(entering, passing);
        }
    }

    @Test
    void aQueueThatIsNeverFullKeepsSevenTenthsOfTheRate() {
        Cost plain = runFiveActivities(false);
        Cost queued = runFiveActivities(true);

        assertThat(plain.roundTrips() / queued.roundTrips()).isGreaterThan(0.7);
        assertThat(plain.millis() / queued.millis())
                .as("the rate in virtual time")
                .isGreaterThan(0.7);
    }

    private static Cost runFiveActivities(boolean hasQueue) {
        try (BeanLab beans = new BeanLab(1, 3, false)) {
            if (hasQueue) {
                useQueue(beans, 1_000);
            }
            beans.deploy(run ->
                    Stream.of("1", "2", "3", "4", "5").map(run.shop::echo).collect(Collectors.joining()));
            WorkflowClient client = beans.client();
            int count = 10 * CALLERS;
            return Cost.of(
                    beans.lab,
                    count,
                    () -> beans.lab.result(Flux.range(0, count)
                            .flatMap(
                                    number -> start(client, number).flatMap(id -> client.result(id, String.class)),
                                    CALLERS)
                            .then()));
        }
    }

    private static void useQueue(BeanLab beans, int concurrency) {
        beans.queues = Map.of("orders", QueueSettings.of(concurrency, null, null));
        beans.deployClasses(QueueScenarios.Queued.class);
    }

    private static Mono<String> start(WorkflowClient client, int number) {
        return client.start(Script.class, "w" + (1_000_000 + number), script -> script.run(""));
    }
}
