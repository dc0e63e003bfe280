package dev.inlay.test.strict.patterns;

import static java.time.Duration.ofMinutes;

import dev.inlay.test.TestTime;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.List;

@Activities
class PrintShop {

    private static final int SHEETS_IN_STOCK = 500;

    private final TestTime time;
    private final ShopLog log;

    PrintShop(TestTime time, ShopLog log) {
        this.time = time;
        this.log = log;
    }

    /** An interrupted press takes a minute to stop. */
    public String print(String title, int minutes) {
        try {
            time.sleep(ofMinutes(minutes));
        } catch (InterruptedException e) {
            work(1);
            log.add("stopped " + title);
            throw new IllegalStateException("the press was stopped", e);
        }
        log.add("printed " + title);
        return title;
    }

    public String bind(String title) {
        log.add("bound " + title);
        return "bound " + title;
    }

    public void shred(String title) {
        work(5);
        log.add("shredded " + title);
    }

    public int quote(int sheets) {
        return sheets * 3;
    }

    public boolean hasPaper(int sheets) {
        return sheets <= SHEETS_IN_STOCK;
    }

    public void takePaper(int sheets) {
        if (!hasPaper(sheets)) {
            throw new WorkflowFailure("too little paper");
        }
        log.add("took " + sheets);
    }

    public void returnPaper(int sheets) {
        work(5);
        log.add("returned " + sheets);
    }

    public void charge(int cents) {
        log.add("charged " + cents);
    }

    public void refund(int cents) {
        log.add("refunded " + cents);
    }

    public String checkInk(int dryAtMinute) {
        log.add("checked");
        if (log.minute() < dryAtMinute) {
            throw new IllegalStateException("the ink is wet");
        }
        return "dry";
    }

    @Activity(attempts = Activity.UNLIMITED)
    public String callCourier(List<Integer> busyMinutes) {
        log.add("called");
        ActivityContext context = ActivityContext.current();
        if (context.attempt() <= busyMinutes.size()) {
            context.retryAfter(ofMinutes(busyMinutes.get(context.attempt() - 1)));
            throw new IllegalStateException("the courier is busy");
        }
        return "collected";
    }

    private void work(int minutes) {
        try {
            time.sleep(ofMinutes(minutes));
        } catch (InterruptedException e) {
            throw new IllegalStateException("the work was interrupted", e);
        }
    }
}
