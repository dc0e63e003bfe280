package dev.inlay.formats.workflows;

import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.List;

/** Takes updates, and continues as new with its products. */
@Workflow("Basket")
class Basket extends Scenario {

    private final List<String> products = new ArrayList<>();

    Basket(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(List<String> earlier, int runsLeft) {
        products.addAll(earlier);
        flow.tag("runs-left", Integer.toString(runsLeft));
        awaitGo();
        String ordered = desk.work("order " + products + " " + flow.uuid());
        return runsLeft == 0 ? ordered : flow.continueAsNew(products, runsLeft - 1);
    }

    @Update
    public int add(String product) {
        products.add(product);
        if (product.isEmpty()) {
            throw new WorkflowFailure("no product");
        }
        return products.size();
    }

    @Update
    public String reserve(String product) {
        flow.async(() -> desk.work(product));
        return "accepted";
    }

    @Query
    public List<String> products() {
        return products;
    }

    /** Its queue admits two workflows, and one for each key. */
    @Workflow(value = "QueuedBasket", queue = "baskets")
    static class Queued extends Basket {

        Queued(WorkflowContext flow, Desk desk) {
            super(flow, desk);
        }
    }

    /** Its queue admits one workflow in ten minutes. */
    @Workflow(value = "PacedBasket", queue = "paced")
    static class Paced extends Basket {

        Paced(WorkflowContext flow, Desk desk) {
            super(flow, desk);
        }
    }
}
