package dev.inlay.internal.workflow;

import com.google.protobuf.Message;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Duration;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** A worker of the first instance of a {@link Lab} whose replies a test decides. It returns no tokens. */
final class ScriptedWorker {

    private ScriptedWorker() {}

    static Disposable connect(Lab lab, Function<WorkItem, Message> script) {
        WorkerStreams workers = lab.instances.get(0).engine.workers();
        return workers.connect()
                .flatMap(item -> Mono.delay(Duration.ofMillis(1), lab.clock).map(elapsed -> script.apply(item)))
                .subscribe(
                        reply -> {
                            if (reply instanceof WorkflowResponse step) {
                                workers.reply(step);
                            } else {
                                workers.reply((ActivityResponse) reply);
                            }
                        },
                        lab.failures::add);
    }

    static ActivityResponse.Builder result(WorkItem item) {
        return ActivityResponse.newBuilder()
                .setInstanceId(item.getActivityRequest().getWorkflowInstance().getInstanceId())
                .setTaskId(item.getActivityRequest().getTaskId());
    }
}
