package dev.inlay.benchmarks.workflow;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import java.io.IOException;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** The driver with the starter and a workflow class, as the only member of a cluster on PostgreSQL. All limits and pools are the defaults. */
@EnableAutoConfiguration
class StarterApplication {

    static Driver start(Rig rig, Postgres postgres) throws IOException {
        List<String> properties = SpringApplications.newCluster(postgres);
        return new Driver(
                rig, StarterApplication.class, List.of(), SpringApplications.arguments("classes", null, properties));
    }

    public static void main(String[] arguments) {
        SpringApplication application = new SpringApplication(StarterApplication.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        BlockingWorkflowClient workflows =
                application.run(arguments).getBean(WorkflowClient.class).blocking();
        BlockingCallers.serve(arguments, size -> {
            String id = workflows.start(Sequence.class, StartOptions.withRandomId(), sequence -> sequence.run(size));
            return workflows.result(id, Integer.class);
        });
    }

    @Activities
    static class Numbers {

        public int twice(int number) {
            return 2 * number;
        }
    }

    @Workflow
    static class Sequence {

        private final Numbers numbers;

        Sequence(Numbers numbers) {
            this.numbers = numbers;
        }

        @Run
        public int run(int size) {
            int sum = 0;
            for (int number = 1; number <= size; number++) {
                sum += numbers.twice(number);
            }
            return sum;
        }
    }
}
