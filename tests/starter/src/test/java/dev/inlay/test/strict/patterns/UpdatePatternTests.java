package dev.inlay.test.strict.patterns;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Updates that wait for an activity or a condition. */
class UpdatePatternTests extends PatternTest {

    /** HelloUpdate. */
    @Workflow
    static class Estimate {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private final List<Integer> prices = new ArrayList<>();
        private boolean closed;

        Estimate(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run() {
            flow.await(() -> closed && !flow.hasRunningHandlers());
            return prices.toString();
        }

        @Update
        public int add(int sheets) {
            if (prices.size() >= 2) {
                throw new IllegalStateException("the estimate is full");
            }
            prices.add(shop.quote(sheets));
            return prices.stream().mapToInt(Integer::intValue).sum();
        }

        @Signal
        public void close() {
            closed = true;
        }
    }

    @Test
    void anUpdateComputesWithTheResultOfAnActivityOrIsRejected() {
        workflows.start(Estimate.class, "job", Estimate::run);

        assertThat(add(10)).isEqualTo(30);
        assertThat(add(4)).isEqualTo(42);
        assertThatThrownBy(() -> add(1)).isInstanceOf(WorkflowFailure.class).hasMessageContaining("is full");

        workflows.signal(Estimate.class, "job", Estimate::close);
        assertThat(resultAfter(Duration.ZERO, "job")).isEqualTo("[30, 12]");
    }

    private int add(int sheets) {
        return workflows.update(Estimate.class, "job", estimate -> estimate.add(sheets));
    }

    /** The Spring Boot sample "update". */
    @Workflow
    static class PaperStore {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private int issued;

        PaperStore(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public void run(int quota) {
            flow.await(() -> issued >= quota);
        }

        @Update
        public int issue(int sheets) {
            if (!shop.hasPaper(sheets)) {
                throw new WorkflowFailure("the shelf has no " + sheets + " sheets");
            }
            shop.takePaper(sheets);
            issued += sheets;
            return issued;
        }
    }

    @Test
    void anUpdateThatFailsAfterAnActivityLeavesTheWorkflowRunning() {
        workflows.start(PaperStore.class, "store", store -> store.run(1000));

        assertThatThrownBy(() -> workflows.update(PaperStore.class, "store", store -> store.issue(900)))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessageContaining("no 900 sheets");
        Integer issued = workflows.update(PaperStore.class, "store", store -> store.issue(80));

        assertThat(issued).isEqualTo(80);
        assertThat(log.entries()).containsExactly("0: took 80");
    }

    /** earlyreturn. */
    @Workflow
    static class WebOrder {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private Integer price;
        private ActivityFailure refusal;

        WebOrder(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(int sheets) {
            try {
                shop.takePaper(sheets);
                price = shop.quote(sheets);
            } catch (ActivityFailure e) {
                refusal = e;
                shop.returnPaper(sheets);
                return "declined";
            }
            return shop.print("calendar", 20);
        }

        @Update
        public int confirmation() {
            flow.await(() -> price != null || refusal != null);
            if (refusal != null) {
                throw refusal;
            }
            return price;
        }
    }

    @Test
    void oneCallStartsAWorkflowAndGetsAnAnswerBeforeItsEnd() {
        assertThat(order("small", 12)).isEqualTo(36);
        assertThatThrownBy(() -> order("large", 900))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessageContaining("too little paper");
        assertThat(log.entries()).containsExactly("0: took 12");

        assertThat(resultAfter(ofHours(1), "small")).isEqualTo("calendar");
        assertThat(resultAfter(Duration.ZERO, "large")).isEqualTo("declined");
    }

    private int order(String id, int sheets) {
        return workflows.updateWithStart(
                WebOrder.class, StartOptions.withId(id), order -> order.run(sheets), WebOrder::confirmation);
    }

    /** bookingsyncsaga. */
    @Workflow
    static class PrepaidOrder {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private Task<String> steps;

        PrepaidOrder(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(int sheets) {
            steps = flow.async(() -> {
                flow.onFailure(() -> shop.refund(70));
                shop.charge(70);
                flow.onFailure(() -> shop.returnPaper(sheets));
                shop.takePaper(sheets);
                return shop.bind("notebook");
            });
            return steps.join();
        }

        @Update
        public String outcome() {
            return steps.join();
        }
    }

    @Test
    void theCallerOfASagaGetsItsResult() {
        assertThat(prepay(50)).isEqualTo("bound notebook");
        assertThat(log.entries()).containsExactly("0: charged 70", "0: took 50", "0: bound notebook");
    }

    @Test
    void theCallerOfASagaGetsItsFailureBeforeTheCompensationsEnd() {
        assertThatThrownBy(() -> prepay(900))
                .isInstanceOf(WorkflowFailure.class)
                .hasMessageContaining("too little paper");
        assertThat(log.entries()).containsExactly("0: charged 70");

        time.advance(ofHours(1));

        assertThat(status("job")).isEqualTo(WorkflowStatus.FAILED);
        assertThat(log.entries()).containsExactly("0: charged 70", "5: returned 900", "5: refunded 70");
    }

    private String prepay(int sheets) {
        return workflows.updateWithStart(
                PrepaidOrder.class, StartOptions.withId("job"), order -> order.run(sheets), PrepaidOrder::outcome);
    }

    /** safemessagepassing. A field serves as the lock, because only one method runs at a time. */
    @Workflow
    static class NumberedPrints {
        private final WorkflowContext flow;
        private final PrintShop shop;
        private int next;
        private boolean busy;
        private boolean shiftOver;

        NumberedPrints(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public void run(int first) {
            next = first;
            flow.await(() -> shiftOver || flow.shouldContinueAsNew());
            flow.await(() -> !flow.hasRunningHandlers());
            flow.continueAsNew(next);
        }

        @Signal
        public void order(int minutes) {
            printNext(minutes);
        }

        @Update
        public String buy() {
            return printNext(0);
        }

        @Signal
        public void endShift() {
            shiftOver = true;
        }

        private String printNext(int minutes) {
            flow.await(() -> !busy);
            busy = true;
            try {
                String print = shop.print("no. " + next, minutes);
                next++;
                return print;
            } finally {
                busy = false;
            }
        }
    }

    @Test
    void handlersTakeTurnsAndEndBeforeTheWorkflowContinuesAsNew() {
        workflows.start(NumberedPrints.class, "job", prints -> prints.run(1));
        Instant started = workflows.get("job").createdAt();
        for (int minutes : List.of(5, 3, 1)) {
            workflows.signal(NumberedPrints.class, "job", prints -> prints.order(minutes));
        }
        workflows.signal(NumberedPrints.class, "job", NumberedPrints::endShift);

        time.advance(ofMinutes(10));

        assertThat(log.entries()).containsExactly("5: printed no. 1", "8: printed no. 2", "9: printed no. 3");
        assertThat(workflows.get("job").createdAt()).isAfter(started);
        assertThat(workflows.update(NumberedPrints.class, "job", NumberedPrints::buy))
                .isEqualTo("no. 4");
    }
}
