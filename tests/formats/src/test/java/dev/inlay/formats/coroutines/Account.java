package dev.inlay.formats.coroutines;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;

/** Has signal and update methods that wait. */
@Workflow("Account")
class Account extends Scenario {

    private int balance;

    Account(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(boolean awaitsHandlers) {
        awaitGo();
        if (awaitsHandlers) {
            flow.await(() -> !flow.hasRunningHandlers());
        }
        trace.add("balance " + balance);
        return trace();
    }

    @Signal
    public void deposit(int amount) {
        book(amount);
    }

    @Update
    public int transfer(int amount) {
        return book(amount);
    }

    /** Loses the amounts that others book during its second activity, so the balance shows how handlers have interleaved. */
    private int book(int amount) {
        work("slow check " + amount);
        int before = balance;
        work("slow book " + amount);
        balance = before + amount;
        return balance;
    }

    @Update
    public int withdraw(int amount) {
        flow.await(() -> balance >= amount);
        balance -= amount;
        work("pay " + amount);
        return balance;
    }

    @Signal
    public void remind() {
        trace.add("paid " + flow.await(SHORT, () -> balance > 0));
        work("remind");
    }

    @Update
    public int charge(int fee) {
        balance -= fee;
        work("refused");
        return balance;
    }
}
