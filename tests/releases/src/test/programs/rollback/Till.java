package till;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Starts three workflows, pays them, or reads their results, as its first argument says. */
@SpringBootApplication
public class Till {

    @Activities
    public static class Prices {

        @Activity(backoff = "10ms")
        public int of(String item) {
            if (ActivityContext.current().attempt() < 3) {
                throw new IllegalStateException("not yet");
            }
            return 500;
        }
    }

    @Workflow
    public static class Sale {

        private final WorkflowContext flow;
        private final Prices prices;
        private boolean isPaid;

        Sale(WorkflowContext flow, Prices prices) {
            this.flow = flow;
            this.prices = prices;
        }

        @Run
        public int run() {
            int total =
                    switch (flow.id()) {
                        case "computed" -> flow.async(() -> prices.of("tea") * 3).join();
                        case "overwritten" -> prices.of("x".repeat(70_000));
                        default -> prices.of("tea");
                    };
            flow.tag("priced", "yes");
            flow.await(() -> isPaid);
            return total;
        }

        @Signal
        public void pay() {
            isPaid = true;
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        BlockingWorkflowClient workflows =
                SpringApplication.run(Till.class, arguments).getBean(WorkflowClient.class).blocking();
        StringBuilder report = new StringBuilder(">");
        for (String id : List.of("plain", "computed", "overwritten")) {
            if (arguments[0].equals("start")) {
                workflows.start(Sale.class, id, Sale::run);
                while (workflows.get(id).tags().isEmpty()) {
                    Thread.sleep(20);
                }
            } else if (arguments[0].equals("try-to-pay")) {
                report.append(' ').append(tryToPay(workflows, id));
                continue;
            } else if (arguments[0].equals("pay")) {
                workflows.signal(Sale.class, id, Sale::pay);
                while (workflows.get(id).status() == WorkflowStatus.RUNNING) {
                    Thread.sleep(20);
                }
            }
            report.append(' ')
                    .append(arguments[0].equals("read") ? workflows.result(id, Integer.class) : workflows.get(id).status());
        }
        System.out.println(report);
        Thread.currentThread().join();
    }

    private static String tryToPay(BlockingWorkflowClient workflows, String id) {
        try {
            workflows.signal(Sale.class, id, Sale::pay);
            return "paid";
        } catch (RuntimeException refusal) {
            return refusal.getMessage().contains("is damaged") ? "unreadable" : refusal.toString();
        }
    }
}
