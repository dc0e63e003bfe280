package dev.inlay.test.strict.patterns;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Signals that start a workflow, call activities, or come from a detached workflow. */
class SignalPatternTests extends PatternTest {

    /** HelloAccumulator. */
    @Workflow
    static class Anthology {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private final Set<String> poems = new TreeSet<>();
        private boolean changed;

        Anthology(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(List<String> earlier) {
            poems.addAll(earlier);
            while (!flow.shouldContinueAsNew()) {
                changed = false;
                if (!flow.await(ofMinutes(30), () -> changed)) {
                    String book = shop.print(String.join("+", poems), 2);
                    if (!changed) {
                        return book;
                    }
                }
            }
            return flow.continueAsNew(List.copyOf(poems));
        }

        @Signal
        public void submit(String poem) {
            changed |= poems.add(poem);
        }
    }

    @Test
    void signalsAreCollectedUntilAPauseAndALaterOneStartsAnew() {
        submit("fog");
        time.advance(ofMinutes(20));
        submit("rain");
        submit("fog");
        time.advance(ofMinutes(31));
        // This one arrives during the activity.
        submit("snow");
        assertThat(resultAfter(ofHours(1), "poems")).isEqualTo("fog+rain+snow");

        submit("thaw");

        assertThat(resultAfter(ofHours(1), "poems")).isEqualTo("thaw");
    }

    private void submit(String poem) {
        workflows.signalWithStart(
                Anthology.class,
                StartOptions.withId("poems").replaceEnded(),
                book -> book.run(List.of()),
                book -> book.submit(poem));
    }

    /** HelloSignalWithStartAndWorkflowInit. */
    @Workflow
    static class Bindery {
        private final PrintShop shop;
        private final Queue<String> pile = new ArrayDeque<>();

        Bindery(PrintShop shop) {
            this.shop = shop;
        }

        @Run
        public String run(String first) {
            String last = shop.bind(first);
            while (!pile.isEmpty()) {
                last = shop.bind(pile.remove());
            }
            return last;
        }

        @Signal
        public void add(String title) {
            pile.add(title);
        }
    }

    @Test
    void theSignalOfAStartReachesAWorkflowThatNeverWaitsForIt() {
        workflows.signalWithStart(
                Bindery.class, StartOptions.withId("job"), job -> job.run("atlas"), job -> job.add("diary"));

        assertThat(resultAfter(Duration.ZERO, "job")).isEqualTo("bound diary");
        assertThat(log.entries()).containsExactly("0: bound atlas", "0: bound diary");
    }

    /** moneybatch. */
    @Workflow
    static class CollectiveInvoice {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private final Set<String> titles = new TreeSet<>();
        private final List<Integer> prices = new ArrayList<>();

        CollectiveInvoice(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public void run(int lines) {
            flow.await(() -> prices.size() >= lines);
            shop.charge(total());
        }

        @Signal
        public void order(String title, int cents) {
            if (titles.add(title)) {
                shop.print(title, 2);
                prices.add(cents);
            }
        }

        @Query
        public int total() {
            return prices.stream().mapToInt(Integer::intValue).sum();
        }
    }

    @Test
    void eachSignalRunsItsActivityOnceAndTheBatchIsChargedTogether() {
        order("menu", 40);
        order("menu", 40);
        order("flyer", 25);
        time.advance(ofMinutes(4));
        assertThat(workflows.query(CollectiveInvoice.class, "cafe", CollectiveInvoice::total))
                .isEqualTo(65);

        order("poster", 100);
        time.advance(ofMinutes(2));

        assertThat(status("cafe")).isEqualTo(WorkflowStatus.COMPLETED);
        assertThat(log.entries())
                .containsExactly("2: printed menu", "4: printed flyer", "6: printed poster", "6: charged 165");
    }

    private void order(String title, int cents) {
        workflows.signalWithStart(
                CollectiveInvoice.class,
                StartOptions.withId("cafe"),
                invoice -> invoice.run(3),
                invoice -> invoice.order(title, cents));
    }

    /** asyncchild. */
    @Workflow
    static class Reception {
        private final WorkflowContext flow;

        Reception(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run(String title) {
            return flow.start(Reprint.class, StartOptions.withRandomId(), reprint -> reprint.run(title));
        }
    }

    @Workflow
    static class Reprint {
        private final PrintShop shop;

        Reprint(PrintShop shop) {
            this.shop = shop;
        }

        @Run
        public String run(String title) {
            return shop.print(title, 45);
        }
    }

    @Test
    void aDetachedWorkflowOutlivesTheOneThatStartedIt() {
        workflows.start(Reception.class, "job", reception -> reception.run("atlas"));

        String reprint = resultAfter(Duration.ZERO, "job");

        assertThat(status(reprint)).isEqualTo(WorkflowStatus.RUNNING);
        assertThat(resultAfter(ofMinutes(45), reprint)).isEqualTo("atlas");
    }

    /** batch/slidingwindow, with two presses and three volumes in each run. */
    @Workflow
    static class Encyclopedia {
        private final WorkflowContext flow;
        private final Set<Integer> inPress = new TreeSet<>();

        Encyclopedia(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run(List<Integer> minutes, int first, List<Integer> inherited) {
            inPress.addAll(inherited);
            String id = flow.id();
            for (int next = first; next < minutes.size(); next++) {
                if (next == first + 3) {
                    return flow.continueAsNew(minutes, next, List.copyOf(inPress));
                }
                int number = next;
                flow.await(() -> inPress.size() < 2);
                inPress.add(number);
                flow.start(
                        Volume.class,
                        StartOptions.withId(id + "-" + number),
                        volume -> volume.run(id, number, minutes.get(number)));
            }
            flow.await(inPress::isEmpty);
            return "the last run began at v" + first;
        }

        @Signal
        public void finished(int number) {
            inPress.remove(number);
        }
    }

    @Workflow
    static class Volume {
        private final WorkflowContext flow;
        private final PrintShop shop;

        Volume(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public void run(String series, int number, int minutes) {
            shop.print("v" + number, minutes);
            flow.signal(Encyclopedia.class, series, all -> all.finished(number));
        }
    }

    @Test
    void aWindowOfWorkflowsStaysFullAcrossContinueAsNew() {
        workflows.start(Encyclopedia.class, "job", all -> all.run(List.of(8, 2, 3, 3, 1, 1, 4), 0, List.of()));

        assertThat(resultAfter(ofMinutes(13), "job")).isEqualTo("the last run began at v6");
        assertThat(log.entries())
                .containsExactlyInAnyOrder(
                        "2: printed v1",
                        "5: printed v2",
                        "8: printed v0",
                        "8: printed v3",
                        "9: printed v4",
                        "9: printed v5",
                        "13: printed v6");
    }
}
