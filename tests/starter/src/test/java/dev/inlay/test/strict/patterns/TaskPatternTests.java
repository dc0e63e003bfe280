package dev.inlay.test.strict.patterns;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Parallel functions and their cancellation. */
class TaskPatternTests extends PatternTest {

    /** HelloAsyncLambda. */
    @Workflow
    static class TwoVolumes {
        private final WorkflowContext flow;
        private final PrintShop shop;

        TwoVolumes(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run() {
            Task<String> atlas = flow.async(() -> shop.bind(shop.print("atlas", 7)));
            Task<String> index = flow.async(() -> shop.bind(shop.print("index", 2)));
            return atlas.join() + " and " + index.join();
        }
    }

    @Test
    void functionsOfSeveralStepsRunSideBySide() {
        workflows.start(TwoVolumes.class, "job", TwoVolumes::run);

        assertThat(resultAfter(ofMinutes(7), "job")).isEqualTo("bound atlas and bound index");
        assertThat(log.entries())
                .containsExactly("2: printed index", "2: bound index", "7: printed atlas", "7: bound atlas");
    }

    /** HelloCancellationScope. */
    @Workflow
    static class FastestPress {
        private final WorkflowContext flow;
        private final PrintShop shop;

        FastestPress(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run() {
            List<Task<String>> presses = List.of(
                    flow.async(() -> shop.print("offset", 30)),
                    flow.async(() -> shop.print("laser", 4)),
                    flow.async(() -> shop.print("inkjet", 9)));
            String fastest = flow.any(presses).join();
            presses.forEach(Task::cancel);
            flow.await(() -> presses.stream().allMatch(Task::isDone));
            return fastest;
        }
    }

    @Test
    void theLosersOfARaceAreStoppedAndAwaited() {
        workflows.start(FastestPress.class, "job", FastestPress::run);
        time.advance(ofMinutes(4));
        assertThat(status("job")).isEqualTo(WorkflowStatus.RUNNING);

        assertThat(resultAfter(ofMinutes(1), "job")).isEqualTo("laser");
        assertThat(log.entries())
                .containsExactlyInAnyOrder("4: printed laser", "5: stopped offset", "5: stopped inkjet");
    }

    /** HelloCancellationScopeWithTimer. */
    @Workflow
    static class RushJob {
        private final WorkflowContext flow;
        private final PrintShop shop;

        RushJob(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(int minutes) {
            Task<String> printing = flow.async(() -> shop.print("flyer", minutes));
            if (!flow.await(ofMinutes(10), printing::isDone)) {
                printing.cancel();
            }
            try {
                return printing.join();
            } catch (TaskCancellation e) {
                return "too late";
            }
        }
    }

    @Test
    void aTimerStopsOnlyAnActivityThatIsTooSlow() {
        workflows.start(RushJob.class, "quick", job -> job.run(3));
        workflows.start(RushJob.class, "slow", job -> job.run(40));

        assertThat(resultAfter(ofMinutes(3), "quick")).isEqualTo("flyer");
        assertThat(resultAfter(ofHours(1), "slow")).isEqualTo("too late");
        assertThat(log.entries()).containsExactly("3: printed flyer", "11: stopped flyer");
    }

    /** HelloWorkflowTimer. */
    @Workflow
    static class Edition {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private String stage = "printing";

        Edition(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(int deadline) {
            Task<String> work = flow.async(() -> {
                shop.print("gazette", 10);
                stage = "drying";
                flow.child(Drying.class, flow.id() + "-drying").run();
                return "on time";
            });
            flow.any(List.of(work, flow.timer(ofMinutes(deadline))));
            work.cancel();
            try {
                return work.join();
            } catch (TaskCancellation e) {
                return "given up while " + stage;
            }
        }
    }

    @Workflow
    static class Drying {
        private final WorkflowContext flow;

        Drying(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public void run() {
            flow.sleep(ofMinutes(20));
        }
    }

    @Test
    void aDeadlineStopsWhicheverActivityOrChildIsRunning() {
        workflows.start(Edition.class, "morning", edition -> edition.run(5));
        workflows.start(Edition.class, "noon", edition -> edition.run(15));
        workflows.start(Edition.class, "evening", edition -> edition.run(60));

        assertThat(resultAfter(ofMinutes(6), "morning")).isEqualTo("given up while printing");
        assertThat(workflows.get("morning-drying")).isNull();
        assertThat(resultAfter(ofMinutes(9), "noon")).isEqualTo("given up while drying");
        assertThat(status("noon-drying")).isEqualTo(WorkflowStatus.CANCELED);
        assertThat(resultAfter(ofMinutes(15), "evening")).isEqualTo("on time");
    }

    /** HelloDetachedCancellationScope. */
    @Workflow
    static class ExamPapers {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private boolean destroyed;

        ExamPapers(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run() {
            try {
                return shop.print("exam", 60);
            } catch (WorkflowCancellation e) {
                flow.uncancellable(() -> shop.shred("exam"));
                destroyed = true;
                throw e;
            }
        }

        @Query
        public boolean destroyed() {
            return destroyed;
        }
    }

    @Test
    void aCancelledWorkflowCleansUpAfterItsActivityHasStopped() {
        workflows.start(ExamPapers.class, "job", ExamPapers::run);
        time.advance(ofMinutes(2));

        workflows.cancel("job");
        time.advance(ofHours(1));

        assertThat(status("job")).isEqualTo(WorkflowStatus.CANCELED);
        assertThat(log.entries()).containsExactly("3: stopped exam", "8: shredded exam");
        assertThat(workflows.query(ExamPapers.class, "job", ExamPapers::destroyed))
                .isTrue();
    }

    /** packetdelivery. */
    @Workflow
    static class Proofs {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private final Map<String, Task<String>> tasks = new TreeMap<>();
        private final Set<String> unapproved = new TreeSet<>();

        Proofs(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(List<String> titles) {
            titles.forEach(title -> tasks.put(title, flow.async(() -> produce(title))));
            return String.join(", ", flow.all(List.copyOf(tasks.values())));
        }

        private String produce(String title) {
            try {
                unapproved.add(shop.print(title, 10));
                flow.await(() -> !unapproved.contains(title));
                return shop.bind(title);
            } catch (TaskCancellation e) {
                unapproved.remove(title);
                shop.shred(title);
                return "no " + title;
            }
        }

        @Signal
        public void approve(String title) {
            unapproved.remove(title);
        }

        @Signal
        public void drop(String title) {
            tasks.get(title).cancel();
        }

        @Query
        public List<String> unapproved() {
            return List.copyOf(unapproved);
        }
    }

    @Test
    void signalsApproveOrCancelEachBranchSeparately() {
        workflows.start(Proofs.class, "job", proofs -> proofs.run(List.of("atlas", "diary", "menu")));
        time.advance(ofMinutes(1));
        workflows.signal(Proofs.class, "job", proofs -> proofs.drop("atlas"));
        time.advance(ofMinutes(19));
        assertThat(workflows.query(Proofs.class, "job", Proofs::unapproved)).containsExactly("diary", "menu");

        workflows.signal(Proofs.class, "job", proofs -> proofs.approve("menu"));
        workflows.signal(Proofs.class, "job", proofs -> proofs.drop("diary"));

        assertThat(resultAfter(ofMinutes(5), "job")).isEqualTo("no atlas, no diary, bound menu");
        assertThat(log.entries())
                .containsExactlyInAnyOrder(
                        "2: stopped atlas",
                        "7: shredded atlas",
                        "10: printed diary",
                        "10: printed menu",
                        "20: bound menu",
                        "25: shredded diary");
    }
}
